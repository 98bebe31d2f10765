import CaseKnowledge
import TestTraits
import Testing

@Suite(.short) struct QuestionGroupsTests {
    @Test func similarQuestionsStandTogetherAndTheLargestGroupFirst() {
        let questions = [
            "Do you ship to Norway?", "Can I get a fixed IP address?", "How do I cancel?",
            "I need a fixed IP address for my server", "What does a fixed IP address cost?",
            "Is shipping to Norway possible?", "???",
        ]
        #expect(QuestionGroups.of(questions) == [[1, 3, 4], [0, 5], [2], [6]])
        #expect(QuestionGroups.of([]).isEmpty)
    }
}
