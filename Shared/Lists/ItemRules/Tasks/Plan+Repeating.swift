package import ListCRDT
package import PlainText

extension Plan {
    /// Reads a repetition as in a task, with or without “every”: “third Friday”, “2 weeks until 3 May”.
    package init?(repeating text: Text, today: CivilDate) {
        let reader = LineReader(.tasks, today: today)
        for line in ["every " + text, text] {
            var draft = ItemDraft(name: "")
            guard let schedule = ScheduleFinder.whole(line.words, reader),
                schedule.apply(to: &draft, reader),
                let due = draft.due, draft.repetition != nil, draft.time == nil
            else { continue }
            self.due = due
            repetition = draft.repetition
            return
        }
        return nil
    }
}
