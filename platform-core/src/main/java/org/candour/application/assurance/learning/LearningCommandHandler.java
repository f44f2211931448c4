package org.candour.application.assurance.learning;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.CaseFollowUp;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.SurveyLinkIssuer;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.form.TextInput;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.learning.Course;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.Authority;

/** Carries out one command on a case that the caller has opened. */
record LearningCommandHandler(
    CommandContext context, RequestContext.OpenedCase opened, CaseFollowUp followUp) {
  /** Returns the survey links that the command asks to have handed over. */
  List<SurveyLinkIssuer.Issued> handle(LearningCommand command) {
    CaseView view = CaseService.currentView(context.request(), opened);
    ReviewStatus review =
        view.assessment()
            .review(command.review())
            .filter(found -> view.reads(found.review()))
            .orElseThrow(
                RollbackException.refusal(
                    Reason.input("review", "Select a review that you can read in full.")));
    if (command instanceof LearningCommand.SendSurvey send) {
      return sendSurvey(send, review);
    }
    if (command instanceof LearningCommand.RemoveSurveyComment remove) {
      removeComment(remove, review);
    } else if (command instanceof LearningCommand.RecordLearningAttendance attendance) {
      recordAttendance(attendance, review);
    } else if (command instanceof LearningCommand.ClassifyFinding change) {
      append(changeFinding(change, new LearningJournal(view.history())));
    } else {
      append(eventsFor(command));
    }
    return List.of();
  }

  private CaseCommandHandler.UpdatedCase append(List<JournalEvent> events) {
    return new CaseCommandHandler(context).append(opened, events);
  }

  private LearningJournal journal() {
    return new LearningJournal(opened.journal().entries());
  }

  private List<JournalEvent> eventsFor(LearningCommand command) {
    String review = command.review();
    if (command instanceof LearningCommand.RecordFinding finding) {
      String id = Ids.next(context.now());
      return List.of(
          new LearningEvent.FindingRecorded(
              review, id, Map.of(LearningEvent.FINDING, text(finding.text()))),
          new LearningEvent.FindingClassified(
              review,
              id,
              finding.themes(),
              finding.goodPractice(),
              finding.repeated(),
              finding.shared(),
              finding.addressedBy()));
    }
    if (command instanceof LearningCommand.ClassifyRecommendation classify) {
      return List.of(
          new LearningEvent.RecommendationClassified(
              review, classify.recommendation(), classify.themes()));
    }
    if (command instanceof LearningCommand.ArrangeLearningMeeting arrange) {
      return List.of(arrange(arrange));
    }
    if (command instanceof LearningCommand.CancelLearningMeeting cancel) {
      return List.of(new LearningEvent.LearningMeetingCancelled(review, cancel.meeting()));
    }
    if (command instanceof LearningCommand.LinkFindings link) {
      return List.of(link(link));
    }
    return participants((LearningCommand.AddParticipants) command);
  }

  /** Words that the user was shown, and has sent back unchanged, are not corrected. */
  private static List<JournalEvent> changeFinding(
      LearningCommand.ClassifyFinding command, LearningJournal shown) {
    List<JournalEvent> events = new ArrayList<>();
    Optional<Value> words = command.text().map(LearningCommandHandler::text);
    shown
        .finding(command.finding())
        .filter(finding -> words.isPresent() && !words.get().equals(text(finding.text())))
        .ifPresent(
            finding ->
                events.add(
                    new CorrectionEvent.Corrected(
                        finding.sequence(),
                        LearningEvent.FINDING,
                        Map.of(LearningEvent.FINDING, words.orElseThrow()))));
    events.add(
        new LearningEvent.FindingClassified(
            command.review(),
            command.finding(),
            command.themes(),
            command.goodPractice(),
            command.repeated(),
            command.shared(),
            command.addressedBy()));
    return events;
  }

  private JournalEvent arrange(LearningCommand.ArrangeLearningMeeting command) {
    if (command.meeting().filter(id -> journal().meeting(id).isEmpty()).isPresent()) {
      throw RollbackException.refused(
          Reason.input("event", "That learning event is not part of this review."));
    }
    return new LearningEvent.LearningMeetingArranged(
        command.review(),
        command.meeting().orElseGet(() -> Ids.next(context.now())),
        command.startsAt(),
        command.agencies().stream().distinct().toList(),
        Map.of(
            LearningEvent.TITLE,
            new Value.Text(TextInput.singleLine(command.title())),
            LearningEvent.VENUE,
            text(command.venue())));
  }

  private JournalEvent link(LearningCommand.LinkFindings command) {
    Set<String> visible =
        new LearningItemReader(context.request())
            .all().stream()
                .filter(item -> !item.recommendation())
                .map(LearningItem::id)
                .collect(Collectors.toSet());
    if (!visible.containsAll(command.findings())) {
      throw RollbackException.refused(
          Reason.input("findings", "Select only findings that you can see."));
    }
    return new LearningEvent.CourseFindingsLinked(
        command.review(),
        Stream.concat(
                journal().course(command.review()).findings().stream()
                    .filter(id -> !visible.contains(id)),
                command.findings().stream())
            .distinct()
            .toList());
  }

  private List<JournalEvent> participants(LearningCommand.AddParticipants command) {
    List<Course.Participant> added =
        new PastedAttendance(command.list(), journal().course(command.review()).participants())
            .read();
    List<JournalEvent> events = new ArrayList<>();
    for (Course.Participant participant : added) {
      Map<String, Value> answers =
          new HashMap<>(
              Map.of(
                  LearningEvent.PARTICIPANT,
                  text(participant.name()),
                  LearningEvent.PARTICIPANT_EMAIL,
                  text(participant.email()),
                  LearningEvent.MANAGER_EMAIL,
                  text(participant.managerEmail())));
      answers.values().removeIf(value -> value.displayText().isEmpty());

      events.add(new LearningEvent.ParticipantAdded(command.review(), answers));
    }
    return events;
  }

  /** The step is dated by the event, so that recording attendance later does not make it late. */
  private void recordAttendance(
      LearningCommand.RecordLearningAttendance command, ReviewStatus review) {
    CaseCommandHandler.UpdatedCase held =
        append(
            List.of(
                new LearningEvent.LearningMeetingHeld(
                    command.review(),
                    command.meeting(),
                    command.attended().stream().distinct().toList())));
    EventTime when = journal().meeting(command.meeting()).orElseThrow().details().startsAt();
    CommandContext dated =
        when.day().isBefore(context.today())
            ? new CommandContext(
                context.request(),
                new CommandOptions(
                    EntryBasis.REPORT,
                    Optional.of(when),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()))
            : context;
    review.steps().stream()
        .filter(
            step ->
                step.state() == StepStatus.State.OPEN
                    && step.step().items().fills(StepItems.Makes.LEARNING_EVENT))
        .findFirst()
        .flatMap(
            step ->
                new CaseCommandHandler(dated)
                    .appendIfAccepted(
                        opened.row(),
                        new PartnershipData.StoredJournal(held.entries(), held.head()),
                        List.of(done(review, step))))
        .ifPresent(updated -> followUp.after(context, updated.row(), updated.assessment()));
  }

  private static JournalEvent done(ReviewStatus review, StepStatus step) {
    Optional<String> answer =
        step.step() instanceof Step.Obligation duty
            ? duty.answers().stream().findFirst().map(Option::id)
            : Optional.empty();
    return new ProgressEvent.StepDone(
        review.review(), step.step().id(), Optional.empty(), answer, Map.of());
  }

  private static StepStatus surveyStep(ReviewStatus review, SurveyAudience audience) {
    return review.steps().stream()
        .filter(step -> step.step().items().survey().equals(Optional.of(audience)))
        .findFirst()
        .orElseThrow(
            RollbackException.refusal(
                Reason.input(
                    "audience", "The policy has no survey of " + audience.code() + " for this.")));
  }

  private List<SurveyLinkIssuer.Issued> sendSurvey(
      LearningCommand.SendSurvey command, ReviewStatus review) {
    StepStatus step = surveyStep(review, command.audience());
    List<JournalEvent> events =
        new ArrayList<>(
            List.of(new LearningEvent.SurveySent(command.review(), command.audience())));
    if (step.state() != StepStatus.State.MET) {
      events.add(done(review, step));
    }
    CaseCommandHandler.UpdatedCase sent =
        new CaseCommandHandler(senderContext(review, step)).append(opened, events);
    followUp.after(context, sent.row(), sent.assessment());
    SurveyRepository.Survey survey =
        new SurveyRepository.Survey(opened.row().id(), command.review(), command.audience());
    SurveyLinkIssuer issuer = new SurveyLinkIssuer(MailEnqueuer.of(context.request()));
    Map<Long, String> outstanding = issuer.outstanding(survey, journal().course(command.review()));
    if (outstanding.isEmpty()) {
      throw RollbackException.refused(
          Reason.input("audience", "Everyone has replied, so there is no one to remind."));
    }
    if (command.handOver() || SandboxId.isSandbox(context.partnership())) {
      return outstanding.entrySet().stream()
          .map(recipient -> issuer.issue(survey, recipient.getKey(), recipient.getValue()))
          .toList();
    }
    issuer.enqueue(survey, outstanding.keySet(), context.person(), sent.entries().size());
    return List.of();
  }

  /** The business unit completes another owner's step as a report, but never out of order. */
  private CommandContext senderContext(ReviewStatus review, StepStatus step) {
    Authority authority = context.authority();
    Framework version = context.data().history().version(review.version()).orElseThrow();
    CommandOptions options = context.options();
    if (options.basis() != EntryBasis.ACT
        || !context.caller().inBusinessUnit()
        || step.step()
            .owner()
            .isHeldBy(
                context.person(),
                authority.day(),
                authority.seats(version, opened.assessment().facts()))) {
      return context;
    }
    if (step.state() == StepStatus.State.WAITS) {
      throw RollbackException.refused(step.waitsFor());
    }
    Optional<DeadlineCalculation> earliest =
        step.due().stream()
            .flatMap(due -> due.opens().stream())
            .filter(opens -> opens.tooEarly(context.happened()))
            .findFirst();
    if (earliest.isPresent() && step.state() == StepStatus.State.OPEN) {
      throw RollbackException.refused(
          Reason.input(
              "audience",
              "It is too early for this survey. Send it from " + earliest.get().date() + "."));
    }
    return step.state() == StepStatus.State.OPEN
        ? new CommandContext(context.request(), options.reportedAt(context.happened()))
        : context;
  }

  private void removeComment(LearningCommand.RemoveSurveyComment command, ReviewStatus review) {
    if (!CaseLearning.canRemoveComments(context.caller())) {
      throw RollbackException.refused(
          Reason.authority("Only the business unit can remove a comment."));
    }
    if (RetentionStatus.hold(opened.journal().entries()).isPresent()) {
      throw RollbackException.refused(
          Reason.integrity("item", "Nothing can be removed during a legal hold."));
    }
    if (SurveyResults.of(
            context.request(),
            opened.row().id(),
            journal().course(command.review()),
            surveyStep(review, command.audience()))
        .questions()
        .stream()
        .flatMap(question -> question.comments().stream())
        .noneMatch(comment -> comment.id().equals(command.item()))) {
      throw RollbackException.refused(
          Reason.input("item", "That comment is not part of this survey."));
    }
    context
        .repository(SurveyRepository.class)
        .removeAnswer(
            context.partnership(),
            new SurveyRepository.Survey(opened.row().id(), command.review(), command.audience()),
            command.item());
  }

  static Value text(String typed) {
    return new Value.Text(TextInput.strip(TextInput.multiline(typed)));
  }
}
