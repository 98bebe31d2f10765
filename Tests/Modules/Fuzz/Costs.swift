import Foundation
import Mail

/// Prints the processor time of each hostile mail of 2 MB, and fails if one needs more than 2 s.
/// With a folder as its argument, writes small ones there instead, as seeds for the fuzzer.
@main enum Costs {
    private static let secondsMax = 2.0

    static func main() throws {
        var slowest = 0.0
        var centre = MailSetup()
        centre.masksCardNumbers = true
        for (number, kind) in HostileMails.kinds.enumerated() {
            if let folder = CommandLine.arguments.dropFirst().first {
                let seed = Data(HostileMails.mail(kind, bytes: 600))
                try seed.write(to: URL(fileURLWithPath: "\(folder)/hostile-\(number)"))
                continue
            }
            let mail = HostileMails.mail(kind, bytes: 2_000_000)
            let start = clock()
            let contact = try MailParser.parse(mail, centre: centre)
            let seconds = Double(clock() - start) / Double(CLOCKS_PER_SEC)
            let isRead = !contact.details.contains { $0.name == "structure" }
            let line =
                String(format: "%5.2f s  ", seconds) + kind + (isRead ? "\n" : " (raw text)\n")
            FileHandle.standardOutput.write(Data(line.utf8))
            slowest = max(slowest, seconds)
        }
        exit(slowest <= secondsMax ? 0 : 1)
    }
}
