/// The expected permissions and status transitions, written by hand from the domain rules and not
/// from the code.
///
/// The actors are:
/// - R: the requester.
/// - A: an agent of the team.
/// - O: the assignee, if an agent.
/// - B: the assignee, if a supervisor.
/// - S: another supervisor.
/// - AI: an AI agent of the queue.
/// - AIO: the assignee, if an AI agent.
/// - AI2: another AI agent, when the assignee is an AI agent.
/// - REV: a reviewer of the team.
/// - I: an integration of the team. Only `movesOfIntegration` lists it.
/// - SYS: the system.
/// - IN: a channel that submits a third party's message.
/// - C: a channel that submits a third party's reply to an outgoing email.
/// - E: a channel that submits the reply of the external party that the case waits for.
/// - staff: A, O, B, S, AI, AIO and AI2.
///
/// `R=` means that R may act and the status stays. `R>open` means that the status becomes open.
/// `remind` and `no-reply` are tested on cases that got no reply, and `email-replies` on chats with
/// an unseen reply. `report-call` is tested with a colleague's answer.
/// `undo-merge` is tested on merged cases, and `receive-merge` with a customer who waits.
///
/// `assign` by an agent is a `transfer-to-agent`, and on a case that has an assignee it is a `reassign`.
///
/// The actions on a scheduled reply are tested with one that is due, or with a draft if there is no assignee.
///
/// Anything not listed is refused. Other requesters, agents of other teams, AI agents of other
/// queues and admins are always refused.
enum GoldenPage {
    static let moves = """
        new
          assign              S>assigned SYS>assigned
          assign-to-me        A>open S>open
          escalate            A>escalated S>escalated AI>escalated
          transfer-to-queue   A>new S>new
          reassign            S>assigned
          close               R>closed A>closed S>closed
          resolve    A>resolved S>resolved
          park                A>parked S>parked
          request-info        A>pending S>pending
          wait-on-third-party   A>pending S>pending
          transfer-to-agent   A>assigned S>assigned
          delete              A>deleted S>deleted
          mark-spam           A>deleted S>deleted
          erase               S>deleted
          redact              S=
          reply               R= A>open S>open IN= C=
          automatic-reply     R= IN= C=
          update              R= staff=
          draft               AI= AIO= AI2=
          note                staff=
          add-tag             staff=
          remove-tag          staff=
          link                staff=
          attach-interaction  staff=
          supervisor-alert       SYS=
          dismiss-alert       S=
          run-triggers        SYS=
          follow-queue        SYS=
          undo-transfer           A>open S>open
          email-replies       SYS=
          delivered           SYS=
          sla                 SYS=
          delivery-failed     SYS= IN= C=
          mark-sender         A= S=
          split               A= S=
          report-call         IN>open C>open
          review              S= REV=
          forward             A= S=
          merge               A>closed S>closed
          receive-merge       A= S=
          unlink-merge        A= S= SYS=
          send-later      A>open S>open
          cancel-send A= S=

        escalated
          assign              S>assigned SYS>assigned
          assign-to-me        A>open S>open
          transfer-to-queue   A>new S>new
          reassign            S>assigned
          close               R>closed A>closed S>closed
          resolve    A>resolved S>resolved
          park                A>parked S>parked
          request-info        A>pending S>pending
          wait-on-third-party   A>pending S>pending
          transfer-to-agent   A>assigned S>assigned
          delete              S>deleted
          mark-spam           A>deleted S>deleted
          erase               S>deleted
          redact              S=
          reply               R= A>open S>open IN= C=
          automatic-reply     R= IN= C=
          update              R= staff=
          draft               AI= AIO= AI2=
          note                staff=
          add-tag             staff=
          remove-tag          staff=
          link                staff=
          attach-interaction  staff=
          supervisor-alert       SYS=
          dismiss-alert       S=
          run-triggers        SYS=
          follow-queue        SYS=
          email-replies       SYS=
          delivered           SYS=
          sla                 SYS=
          delivery-failed     SYS= IN= C=
          mark-sender         A= S=
          split               A= S=
          report-call         IN>open C>open
          review              S= REV=
          forward             A= S=
          merge               A>closed S>closed
          receive-merge       A= S=
          unlink-merge        A= S= SYS=
          send-later      A>open S>open
          cancel-send A= S=

        assigned
          assign-to-me        A>open O>open B>open S>open
          accept              O>open B>open
          decline             O>new B>new SYS>new
          resolve    A>resolved O>resolved B>resolved S>resolved
          park                A>parked O>parked B>parked S>parked
          request-info        A>pending O>pending B>pending S>pending
          wait-on-third-party   A>pending O>pending B>pending S>pending
          escalate            A>escalated O>escalated B>escalated S>escalated AIO>escalated
          transfer-to-queue   A>new O>new B>new S>new
          transfer-to-agent   A>assigned O>assigned B>assigned S>assigned
          reassign            B>assigned S>assigned
          release             SYS>new
          close               R>closed A>closed O>closed B>closed S>closed
          delete              A>deleted O>deleted B>deleted S>deleted
          mark-spam           A>deleted O>deleted B>deleted S>deleted
          erase               B>deleted S>deleted
          redact              B= S=
          reply               R= A>open O>open B>open S>open IN= C=
          automatic-reply     R= IN= C=
          update              R= staff=
          draft               AI= AIO= AI2=
          note                staff=
          add-tag             staff=
          remove-tag          staff=
          link                staff=
          attach-interaction  staff=
          supervisor-alert       SYS=
          dismiss-alert       S= B=
          run-triggers        SYS=
          follow-queue        SYS=
          email-replies       SYS=
          delivered           SYS=
          sla                 SYS=
          delivery-failed     SYS>open IN= C>open
          mark-sender         A= O= B= S=
          split               A= O= B= S=
          report-call         IN>open C>open
          review              S= REV=
          forward             A= O= B= S=
          merge               A>closed O>closed B>closed S>closed
          receive-merge       A= O= B= S=
          unlink-merge        A= O= B= S= SYS=
          send-later      A>open O>open B>open S>open
          send-now A= O= B= S= SYS=
          cancel-send A= O= B= S=
          hold-reply          SYS=

        open
          assign-to-me        A>open S>open
          escalate            O>escalated B>escalated S>escalated AIO>escalated
          park                A>parked O>parked B>parked S>parked
          request-info        A>pending O>pending B>pending S>pending
          wait-on-third-party   A>pending O>pending B>pending S>pending
          resolve    A>resolved O>resolved B>resolved S>resolved
          transfer-to-queue   O>new B>new S>new
          transfer-to-agent   O>assigned B>assigned S>assigned
          reassign            B>assigned S>assigned
          release             SYS>new
          close               R>closed O>closed B>closed S>closed
          delete              O>deleted B>deleted S>deleted
          mark-spam           O>deleted B>deleted S>deleted
          erase               B>deleted S>deleted
          redact              B= S=
          reply               R= A= O= B= S= IN= C=
          automatic-reply     R= IN= C=
          update              R= staff=
          draft               AI= AIO= AI2=
          note                staff=
          add-tag             staff=
          remove-tag          staff=
          link                staff=
          attach-interaction  staff=
          supervisor-alert       SYS=
          dismiss-alert       S= B=
          run-triggers        SYS=
          follow-queue        SYS=
          email-replies       SYS=
          delivered           SYS=
          sla                 SYS=
          delivery-failed     SYS= IN= C=
          mark-sender         A= O= B= S=
          split               A= O= B= S=
          report-call         IN= C=
          review              S= REV=
          forward             A= O= B= S=
          merge               A>closed O>closed B>closed S>closed
          receive-merge       A= O= B= S=
          unlink-merge        A= O= B= S= SYS=
          send-later      A= O= B= S=
          send-now A= O= B= S= SYS=
          cancel-send A= O= B= S=
          hold-reply          SYS=

        parked
          assign-to-me        A>open S>open
          escalate            O>escalated B>escalated S>escalated AIO>escalated
          request-info        A>pending O>pending B>pending S>pending
          wait-on-third-party   A>pending O>pending B>pending S>pending
          resume              A>open O>open B>open S>open SYS>open
          no-reply            SYS>open
          resolve    A>resolved O>resolved B>resolved S>resolved
          transfer-to-queue   O>new B>new S>new
          transfer-to-agent   O>assigned B>assigned S>assigned
          reassign            B>assigned S>assigned
          release             SYS>new
          close               R>closed O>closed B>closed S>closed
          delete              B>deleted S>deleted
          erase               B>deleted S>deleted
          redact              B= S=
          reply               R>open A= O= B= S= IN= C>open
          automatic-reply     R= IN= C=
          update              R>open staff=
          draft               AI= AIO= AI2=
          note                staff=
          add-tag             staff=
          remove-tag          staff=
          link                staff=
          attach-interaction  staff=
          supervisor-alert       SYS=
          dismiss-alert       S= B=
          run-triggers        SYS=
          follow-queue        SYS=
          email-replies       SYS=
          delivered           SYS=
          sla                 SYS=
          delivery-failed     SYS>open IN= C>open
          mark-sender         A= O= B= S=
          split               A= O= B= S=
          report-call         IN>open C>open
          review              S= REV=
          forward             A= O= B= S=
          merge               A>closed O>closed B>closed S>closed
          receive-merge       A>open O>open B>open S>open
          unlink-merge        A= O= B= S= SYS=
          send-later      A= O= B= S=
          send-now A= O= B= S= SYS=
          cancel-send A= O= B= S=
          hold-reply          SYS>open

        pending
          assign-to-me        A>open S>open
          escalate            O>escalated B>escalated S>escalated AIO>escalated
          park                A>parked O>parked B>parked S>parked
          resume              A>open O>open B>open S>open AIO>open
          remind              SYS=
          no-reply            SYS>open
          resolve    A>resolved O>resolved B>resolved S>resolved
          transfer-to-queue   O>new B>new S>new
          transfer-to-agent   O>assigned B>assigned S>assigned
          reassign            B>assigned S>assigned
          release             SYS>new
          close               R>closed O>closed B>closed S>closed
          delete              O>deleted B>deleted S>deleted
          erase               B>deleted S>deleted
          redact              B= S=
          reply               R>open A= O= B= S= IN= C>open E>open
          automatic-reply     R= IN= C= E=
          update              R>open staff=
          draft               AI= AIO= AI2=
          note                staff=
          add-tag             staff=
          remove-tag          staff=
          link                staff=
          attach-interaction  staff=
          supervisor-alert       SYS=
          dismiss-alert       S= B=
          run-triggers        SYS=
          follow-queue        SYS=
          email-replies       SYS=
          delivered           SYS=
          sla                 SYS=
          delivery-failed     SYS>open IN= C>open E=
          mark-sender         A= O= B= S=
          split               A= O= B= S=
          report-call         IN>open C>open E>open
          review              S= REV=
          forward             A= O= B= S=
          merge               A>closed O>closed B>closed S>closed
          receive-merge       A>open O>open B>open S>open
          unlink-merge        A= O= B= S= SYS=
          send-later      A= O= B= S=
          send-now A= O= B= S= SYS=
          cancel-send A= O= B= S=
          hold-reply          SYS>open

        resolved
          dismiss-alert       S= B=
          run-triggers        SYS=
          assign-to-me        A>open S>open
          accept-solution     R>closed
          reject-solution     R>open
          rate       R=
          reopen              A>open O>open B>open S>open
          reassign            B= S=
          close-by-timer      SYS>closed
          withdraw            R>closed
          delete              B>deleted S>deleted
          erase               B>deleted S>deleted
          redact              B= S=
          reply               R>open A= O= B= S= C>open
          automatic-reply     R= IN= C=
          update              R= staff=
          note                staff=
          add-tag             staff=
          remove-tag          staff=
          link                staff=
          attach-interaction  staff=
          follow-queue        SYS=
          email-replies       SYS=
          delivered           SYS=
          delivery-failed     SYS>open IN= C>open
          mark-sender         A= O= B= S=
          split               A= O= B= S=
          report-call         IN= C=
          review              S= REV=
          forward             A= O= B= S=
          merge               A>closed O>closed B>closed S>closed
          receive-merge       A>open O>open B>open S>open
          unlink-merge        A= O= B= S= SYS=
          send-later      A= O= B= S=
          send-now A= O= B= S= SYS=
          cancel-send A= O= B= S=
          hold-reply          SYS>open

        closed
          dismiss-alert       S= B=
          run-triggers        SYS=
          archive             SYS>archived
          rate       R=
          mark-read           A= O= B= S=
          automatic-reply     IN= C=
          link                SYS= IN= C=
          delete              B>deleted S>deleted
          erase               B>deleted S>deleted
          redact              B= S=
          email-replies       SYS=
          delivered           SYS=
          delivery-failed     SYS= IN= C=
          split               A= O= B= S=
          report-call         IN= C=
          review              S= REV=
          undo-merge          A>open O>open B>open S>open
          unlink-merge        A= O= B= S= SYS=

        archived
          dismiss-alert       S= B=
          run-triggers        SYS=
          rate       R=
          mark-read           A= O= B= S=
          automatic-reply     IN= C=
          link                SYS= IN= C=
          delete              B>deleted S>deleted
          erase               B>deleted S>deleted SYS>deleted
          redact              B= S=
          email-replies       SYS=
          delivered           SYS=
          delivery-failed     SYS= IN= C=
          split               A= O= B= S=
          report-call         IN= C=
          review              S= REV=
          undo-merge          A= O= B= S=
          unlink-merge        A= O= B= S= SYS=

        deleted
          restore             S>open B>open
          erase               S= B= SYS=
          redact              S= B=
          follow-queue        SYS=
          delivered           SYS=
          delivery-failed     SYS= IN= C=
        """

    /// The expected transitions that differ from `moves` if the case's assignee was removed from the
    /// directory.
    static let movesWithAssigneeGone = """
        new
          undo-transfer           A>new S>new

        assigned
          accept              O>new B>new
          delivery-failed     SYS>new IN= C>new

        parked
          resume              A>new O>new B>new S>new SYS>new
          no-reply            SYS>new
          reply               R>new A= O= B= S= IN= C>new
          update              R>new staff=
          delivery-failed     SYS>new IN= C>new
          receive-merge       A>new O>new B>new S>new
          hold-reply          SYS>new

        pending
          resume              A>new O>new B>new S>new AIO>new
          no-reply            SYS>new
          reply               R>new A= O= B= S= IN= C>new E>new
          update              R>new staff=
          delivery-failed     SYS>new IN= C>new E=
          receive-merge       A>new O>new B>new S>new
          hold-reply          SYS>new

        resolved
          reject-solution     R>new
          reopen              A>new O>new B>new S>new
          reply               R>new A= O= B= S= C>new
          delivery-failed     SYS>new IN= C>new
          receive-merge       A>new O>new B>new S>new
          hold-reply          SYS>new

        closed
          undo-merge          A>new O>new B>new S>new

        deleted
          restore             S>new B>new
        """

    /// The expected transitions that differ from `moves` if the case was escalated to a supervisor.
    static let movesForSupervisors = """
        escalated
          assign
          assign-to-me        S>open
          transfer-to-queue   S>new
          close               R>closed S>closed
          resolve    S>resolved
          park                S>parked
          request-info        S>pending
          wait-on-third-party   S>pending
          transfer-to-agent   S>assigned
          cancel-send S=
          reply               R= S>open IN= C=
          mark-spam           S>deleted
          merge               S>closed
          receive-merge       S=
          update              R= S=
          forward             S=
          mark-sender         S=
          report-call         IN= C=
          send-later      S>open
        """

    /// Overrides of the `moves` table if neither the reply nor the queue asks to keep the case open.
    static let movesWhereCommentPends = """
        new
          reply               R= A>pending S>pending IN= C=

        escalated
          reply               R= A>pending S>pending IN= C=

        assigned
          reply               R= A>pending O>pending B>pending S>pending IN= C=

        open
          reply               R= A>pending O>pending B>pending S>pending IN= C=
        """

    /// The expected transitions for a case that an AI agent owns. Lists only the differences from
    /// the main table, `moves`.
    static let movesWhereAIOwns = """
        open
          escalate            A>escalated S>escalated AIO>escalated
          transfer-to-queue   A>new S>new
          transfer-to-agent   A>assigned S>assigned
          close               R>closed A>closed S>closed
          delete              A>deleted S>deleted
          mark-spam           A>deleted S>deleted
          accept-solution     R>closed
          reject-solution     R>escalated
          no-reply            SYS>escalated

        parked
          escalate            A>escalated S>escalated AIO>escalated
          transfer-to-queue   A>new S>new
          transfer-to-agent   A>assigned S>assigned
          close               R>closed A>closed S>closed

        pending
          escalate            A>escalated S>escalated AIO>escalated
          transfer-to-queue   A>new S>new
          transfer-to-agent   A>assigned S>assigned
          close               R>closed A>closed S>closed
          delete              A>deleted S>deleted
          no-reply            SYS>escalated
          accept-solution     R>closed
          reject-solution     R>escalated
        """

    /// The expected transitions that differ from `moves` if the queue lets AI agents send replies
    /// without review.
    static let movesWhereAISends = """
        new
          assign-to-me        A>open S>open AI>open
          reply               R= A>open S>open AI>open IN= C=

        assigned
          reply               R= A>open O>open B>open S>open AIO= IN= C=

        open
          request-info        A>pending O>pending B>pending S>pending AIO>pending
          reply               R= A= O= B= S= AIO= IN= C=

        parked
          request-info        A>pending O>pending B>pending S>pending AIO>pending
          reply               R>open A= O= B= S= AIO= IN= C>open

        pending
          reply               R>open A= O= B= S= AIO= IN= C>open E>open

        resolved
          reply               R>open A= O= B= S= AIO= C>open
        """

    /// All that an integration may do with its own words. On a case that is escalated to a supervisor
    /// it changes neither queue nor assignee.
    static let movesOfIntegration: String = {
        let described = ["reply", "note", "add-tag", "remove-tag", "update", "link"]
            .map { "  \($0) I=" }
        let routed = ["  transfer-to-queue I>new", "  reassign I>assigned"]
        var lines: [String] = []
        for status in ["new", "escalated"] {
            lines += [status, "  assign I>assigned"] + routed + described
        }
        for status in ["assigned", "open", "parked", "pending"] {
            lines += [status] + routed + described
        }
        lines += ["resolved", "  reassign I="] + described
        return lines.joined(separator: "\n")
    }()

    /// The requester's actions that are also allowed through the link in an email.
    static let openToLink = "reply accept-solution reject-solution close rate"

    /// The roles that may create a case, and the status of the new case.
    static let creations = """
        create           requester>new agent>new supervisor>new ai-agent>new intake>new integration>new
        create-assigned  agent>open supervisor>open
        """
}
