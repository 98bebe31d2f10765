import Foundation
import PackagePlugin

/// A build plugin that compiles a module's text files into it, as `embeddedFiles`: each file's text
/// by its path in the module.
///
/// SwiftPM's `embedInCode` needs a list of the files in two places, and writes array literals that
/// are slow to compile.
@main struct EmbedFiles: BuildToolPlugin {
    static let extensions = ["css", "eml", "js", "md", "po"]

    static let script = ######"""
        set -e
        output=$1 module=$2
        shift 2
        {
            echo 'let embeddedFiles: [String: String] = ['
            for file; do
                printf '"%s": #####"""\n' "${file#"$module"/}"
                cat "$file"
                printf '\n"""#####,\n'
            done
            echo ']'
        } >"$output"
        """######

    func createBuildCommands(context: PluginContext, target: any Target) -> [Command] {
        let files = (target.sourceModule?.sourceFiles.map(\.url) ?? [])
            .filter { Self.extensions.contains($0.pathExtension) && !$0.path.contains(".docc/") }
        let output = context.pluginWorkDirectoryURL.appending(path: "EmbeddedFiles.swift")
        return [
            .buildCommand(
                displayName: "Embedding the files of \(target.name)",
                executable: URL(filePath: "/bin/sh"),
                arguments: ["-c", Self.script, "sh", output.path, target.directoryURL.path]
                    + files.map(\.path).sorted(),
                inputFiles: files,
                outputFiles: [output]
            )
        ]
    }
}
