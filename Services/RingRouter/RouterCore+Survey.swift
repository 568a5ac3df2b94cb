internal import HeapModule
internal import ListCRDT
internal import Ring

/// Carries out what a survey of the ring wants.
extension RouterCore {
    /// Longest time in which the copies of one document are made equal. What takes longer is left
    /// to the next survey.
    private static let joinMilliseconds: UInt64 = 5_000

    /// Begins a survey, unless one is under way.
    mutating func beginSurvey(_ now: UInt64, _ effects: inout [Effect]) {
        guard let placement, surveyID == nil else { return }
        isSurveyDue = false
        let survey = Survey(.init(placement), absent: absent, unsettled: unsettled, now: now)
        let id = open(.survey(survey))
        surveyID = id
        carryOut(survey.begin(), of: id, survey, now, &effects)
    }

    /// Begins a survey for the coordinator, beside the usual one.
    mutating func beginFill(_ scope: SurveyScope, _ now: UInt64, _ effects: inout [Effect]) {
        let survey = Survey(scope, absent: absent, unsettled: [], now: now)
        let id = open(.survey(survey))
        fillID = id
        carryOut(survey.begin(), of: id, survey, now, &effects)
    }

    /// Adds an operation that concerns no single document.
    mutating func open(_ course: Operation.Course) -> UInt64 {
        let id = takeID()
        let part = MessagePart(
            id: id, document: .zero, trace: 0, deadlineMilliseconds: 0, payload: [])
        operations[id] = Operation(course, .list, part, .survey)
        return id
    }

    mutating func advance(
        survey id: UInt64, _ event: Survey.Event, _ now: UInt64, _ effects: inout [Effect]
    ) {
        guard let operation = operations[id], case .survey(let survey) = operation.course else {
            return
        }
        carryOut(survey.handle(event, now: now), of: id, survey, now, &effects)
    }

    /// Tells the survey which documents are joined. This happens one after the other and not where
    /// a join ends, because the next one may end at once as well.
    mutating func tellSurvey(_ now: UInt64, _ effects: inout [Effect]) {
        while !joined.isEmpty {
            let ended = joined
            joined = []
            for (id, document, isWhole) in ended {
                advance(survey: id, .joined(document, isWhole: isWhole), now, &effects)
            }
        }
    }

    mutating func wakeSurvey(_ alarm: Alarm, _ now: UInt64, _ effects: inout [Effect]) {
        guard let operation = operations[alarm.operation],
            case .survey(let survey) = operation.course, survey.wakesAt == alarm.at
        else { return }
        advance(survey: alarm.operation, .alarm, now, &effects)
    }

    mutating func forgetQuestions(of id: UInt64) {
        for ask in operations[id]?.asks ?? [] { asks[ask] = nil }
        operations[id]?.asks = []
    }

    private mutating func carryOut(
        _ wanted: [Survey.Effect], of id: UInt64, _ survey: Survey, _ now: UInt64,
        _ effects: inout [Effect]
    ) {
        // Answers to earlier questions would be taken for answers to the next ones.
        if wanted.contains(where: \.isQuestion) { forgetQuestions(of: id) }
        for effect in wanted {
            switch effect {
            case .ask(let shard, let question):
                ask(shard, .survey, .survey, question.encoded, of: id, now, &effects)
            case .tell(let shard, let news):
                let part = MessagePart(
                    id: takeID(), document: .zero, trace: 0, deadlineMilliseconds: 0,
                    payload: news.encoded)
                effects.append(.send(.survey, part, to: .shard(shard), epoch: epoch))
            case .join(let mark, let homes):
                join(mark, homes: homes, survey: id, now, &effects)
            case .wait(let milliseconds):
                survey.wakesAt = now + milliseconds
                alarms.insert(Alarm(at: survey.wakesAt, operation: id, reason: .survey))
            case .report(let report) where id == fillID:
                guard report.isOver else { continue }
                forget(id)
                fillID = nil
                advanceChange(.joined(report), now, &effects)
            case .report(var report):
                report.milliseconds = now - min(now, survey.beganAt)
                effects.append(.surveyed(report))
                guard report.isOver else { continue }
                forget(id)
                surveyID = nil
                unsettled = survey.unsettled
            }
        }
    }

    /// Joins a document that somebody has just read and that a home lacks in part. What people use
    /// is mended first: until then each push would need a read as well.
    mutating func joinForReaders(
        _ document: DocumentID, _ kind: DocumentKind, _ context: Context, _ now: UInt64,
        _ effects: inout [Effect]
    ) {
        guard let home = placement?.home(of: Partition(of: document)),
            joining.insert(document).inserted
        else { return }
        let mark = DocumentMark(document, kind, context)
        join(mark, homes: home, survey: nil, now, &effects)
    }

    /// Reads a document from these shards, which makes their copies equal.
    private mutating func join(
        _ mark: DocumentMark, homes: [ShardID], survey: UInt64?, _ now: UInt64,
        _ effects: inout [Effect]
    ) {
        let id = takeID()
        let deadline = now + Self.joinMilliseconds
        let part = MessagePart(
            id: id, document: mark.document, trace: id, deadlineMilliseconds: deadline,
            payload: ReadPayload(mark.kind, .context).encoded)
        alarms.insert(Alarm(at: deadline, operation: id, reason: .deadline))
        start(id, .read, part, .join(homes, survey: survey), now, &effects)
    }
}

extension Survey.Effect {
    fileprivate var isQuestion: Bool { if case .ask = self { true } else { false } }
}
