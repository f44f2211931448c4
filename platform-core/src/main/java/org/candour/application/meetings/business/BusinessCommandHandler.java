package org.candour.application.meetings.business;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.matters.MeetingActionsMatter;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.meetings.BodyJournal;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.BusinessEvent.ItemActionsAgreed;
import org.candour.domain.journal.BusinessEvent.ItemChanged;
import org.candour.domain.journal.BusinessEvent.ItemClosed;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.journal.BusinessEvent.ItemRaised;
import org.candour.domain.journal.BusinessEvent.MeetingPublished;
import org.candour.domain.journal.BusinessEvent.MotionPut;
import org.candour.domain.journal.BusinessEvent.QuestionAnswered;
import org.candour.domain.journal.BusinessEvent.QuestionReceived;
import org.candour.domain.journal.BusinessEvent.StreamLinked;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.vote.VoteVerdict;
import org.candour.domain.rule.Reason;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.BusinessItem;
import org.candour.engine.meetings.BusinessSitting;
import org.candour.engine.validation.KnownEntry;

/** Handles a command on one meeting's business, as the caller sees it. */
record BusinessCommandHandler(
    CommandContext context, BusinessView view, PartnershipData.StoredJournal journal) {

  void execute(BusinessCommand command) {
    if (command instanceof BusinessCommand.CloseItem close) {
      close(close);
    } else if (command instanceof BusinessCommand.AgreeItemActions agree) {
      agree(agree);
    } else {
      append(toEvent(command));
    }
  }

  private JournalEvent toEvent(BusinessCommand command) {
    if (command instanceof BusinessCommand.AddItem add) {
      return raised(context, Optional.of(meeting()), add);
    } else if (command instanceof BusinessCommand.ChangeItem change) {
      return new ItemChanged(
          meeting(),
          item(change.item()).id(),
          change.business(),
          change.inPublic(),
          details(change.title(), change.summary(), change.inPublic() ? "" : change.exemption()));
    } else if (command instanceof BusinessCommand.PutMotion motion) {
      return motion(motion);
    } else if (command instanceof BusinessCommand.DeclareItemInterest interest) {
      context.requireKnownPerson(interest.person());
      return new InterestDeclared(meeting(), item(interest.item()).id(), interest.person());
    } else if (command instanceof BusinessCommand.SetStream stream) {
      return new StreamLinked(meeting(), texts(Map.of(BusinessEvent.LINK, stream.link())));
    } else if (command instanceof BusinessCommand.RecordQuestion question) {
      return new QuestionReceived(
          meeting(),
          texts(
              Map.of(
                  BusinessEvent.ASKER,
                  question.asker(),
                  BusinessEvent.QUESTION,
                  question.question())));
    } else if (command instanceof BusinessCommand.AnswerQuestion answer) {
      return new QuestionAnswered(
          meeting(), answer.sequence(), texts(Map.of(BusinessEvent.RESPONSE, answer.response())));
    } else if (command instanceof BusinessCommand.PublishMeeting publish && !publish.published()) {
      return new MeetingPublished(meeting(), false);
    } else if (command instanceof BusinessCommand.WithdrawBusinessEntry withdraw) {
      return withdrawal(withdraw.sequence());
    }
    throw new IllegalArgumentException("Publishing needs the disclosure check");
  }

  /** Only a case that the caller can open may be named, so that no reference can be probed. */
  static ItemRaised raised(
      CommandContext context, Optional<String> meeting, BusinessCommand.AddItem add) {
    Optional<String> caseId =
        add.reference()
            .map(
                reference ->
                    context
                        .request()
                        .open(reference)
                        .orElseThrow(
                            RollbackException.refusal(
                                Reason.input(
                                    "reference",
                                    "Enter the reference of a case that you have access to.")))
                        .row()
                        .id());
    return new ItemRaised(
        meeting,
        Ids.next(context.now()),
        add.business(),
        add.inPublic(),
        caseId,
        Optional.empty(),
        Optional.empty(),
        details(add.title(), add.summary(), add.inPublic() ? "" : add.exemption()));
  }

  private void close(BusinessCommand.CloseItem close) {
    BusinessItem item = item(close.item());
    append(
        new ItemClosed(
            meeting(),
            item.id(),
            close.outcome(),
            close.to(),
            texts(Map.of(BusinessEvent.NOTE, close.note()))));
    if (close.outcome() == ItemOutcome.REFERRED) {
      // The other body gets the note in place of the summary, which was written for this one.
      ItemRaised referral =
          new ItemRaised(
              Optional.empty(),
              Ids.next(context.now()),
              Optional.empty(),
              false,
              item.caseId(),
              Optional.empty(),
              Optional.of(view.meeting().body()),
              details(item.details().title(), close.note(), ""));
      new BodyJournal(context.forFollowUp(), close.to().orElseThrow()).add("", referral);
    }
  }

  private void agree(BusinessCommand.AgreeItemActions agree) {
    BusinessItem item = item(agree.item());
    if (!view.canAdminister()) {
      throw RollbackException.refused(
          Reason.authority("Only the business unit can record actions."));
    }
    CaseRow matter =
        new MeetingActionsMatter(context)
            .of(view.meeting().body(), view.meeting().startsAt().day().getYear());
    PartnershipData.StoredJournal before =
        context.data().journal(JournalSubject.ofCase(matter.id()), matter.id());
    Set<String> actions =
        new CaseCommandHandler(context)
                .onCase(
                    matter,
                    before,
                    new ActionCommand.AgreeActions(
                        MeetingActionsMatter.REVIEW,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        agree.actions()))
                .entries()
                .stream()
                .skip(before.entries().size())
                .flatMap(
                    entry ->
                        entry.event() instanceof ActionPlanEvent.ActionAgreed agreed
                            ? Stream.of(agreed.action())
                            : Stream.empty())
                .collect(Collectors.toSet());
    append(new ItemActionsAgreed(meeting(), item.id(), matter.id(), actions));
  }

  private MotionPut motion(BusinessCommand.PutMotion motion) {
    BusinessItem item = item(motion.item());
    Instant happened = context.happened().last();
    BusinessSitting taking =
        BusinessSitting.of(
            context
                .data()
                .bodyFile(view.meeting().body(), journal, Optional.of(meeting()), context.now())
                .withConflictsToday(),
            view.meeting(),
            item,
            happened.isAfter(context.now()) ? context.now() : happened);
    if (!taking.hasVotingRule() && motion.carried().isEmpty()) {
      throw RollbackException.refused(
          Reason.input("carried", "Select whether the motion was carried or lost."));
    }
    Sitting at = taking.sitting();
    return new MotionPut(
        meeting(),
        item.id(),
        item.details().business(),
        new Sitting(
            at.body(),
            at.meeting(),
            at.item(),
            at.place(),
            journal.head().hex(),
            at.chair(),
            at.present(),
            motion.votes(),
            at.withdrawn(),
            at.filled(),
            at.aside()),
        motion.carried().orElse(taking.count(motion.votes()).state() == VoteVerdict.State.CARRIED),
        texts(Map.of(BusinessEvent.WORDING, motion.wording())));
  }

  private Corrected withdrawal(long sequence) {
    Stream<Long> ofItems =
        view.items().stream()
            .map(BusinessView.Item::item)
            .flatMap(
                item ->
                    Stream.concat(
                        item.entries().stream().map(KnownEntry::entry), item.papers().stream()))
            .map(JournalEntry::sequence);
    if (Stream.concat(ofItems, view.questions().stream().map(BusinessAgenda.Question::sequence))
        .noneMatch(own -> own == sequence)) {
      throw RollbackException.refused(
          Reason.integrity("place", "That entry is not part of this meeting’s business."));
    }
    return Corrected.withdrawalOf(sequence);
  }

  private BusinessItem item(String id) {
    return view.item(id)
        .orElseThrow(
            RollbackException.refusal(
                Reason.integrity(
                    "item", "That item is not on the agenda, or you do not have access to it.")))
        .item();
  }

  private String meeting() {
    return view.meeting().meeting();
  }

  private void append(JournalEvent event) {
    new BodyJournal(context, view.meeting().body()).add(meeting(), event);
  }

  private static Map<String, Value> details(String title, String summary, String exemption) {
    return texts(
        Map.of(
            BusinessEvent.TITLE,
            title,
            BusinessEvent.SUMMARY,
            summary,
            BusinessEvent.EXEMPTION,
            exemption));
  }

  /** Blank texts are left out. */
  private static Map<String, Value> texts(Map<String, String> texts) {
    return texts.entrySet().stream()
        .filter(text -> !text.getValue().isBlank())
        .collect(
            Collectors.toMap(Map.Entry::getKey, text -> new Value.Text(text.getValue().strip())));
  }
}
