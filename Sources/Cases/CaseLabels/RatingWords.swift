import CaseAPI
import Translations

extension Language {
    /// The words for the satisfaction ratings from 1 to 5, in emails, chats and customers' pages.
    package var ratingWords: [String] {
        [self("Very bad"), self("Bad"), self("Okay"), self("Good"), self("Very good")]
    }
}

extension SatisfactionRating {
    /// True for "Very bad" and "Bad".
    package var isBad: Bool { rating <= 2 }
}
