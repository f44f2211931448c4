package org.candour.engine.publication;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.pathway.StepLabels;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReportNotices;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.family.Family;

/** Lists what the policy requires before a step publishes. */
public record PublicationChecklist(ReviewStatus review, StepStatus step, LocalDate today) {

  /** How far one requirement has come. */
  public enum State {
    DONE,
    /** It stops publication. */
    MISSING,
    /** It is owed, but does not stop publication. */
    ALSO_OWED
  }

  /**
   * One requirement.
   *
   * @param step the step that meets it; empty for a document, its comments, a waiting period or a
   *     hold that no step lifts
   */
  public record Item(String name, State state, String detail, Optional<String> step, Rule rule) {}

  public List<Item> items(
      CaseFile caseFile, Assessment assessment, ReleasableFiles files, Optional<String> answer) {
    return Stream.of(
            jointSignOffs(assessment).stream(),
            holds(caseFile, assessment.facts()).stream(),
            files.required(answer).stream().map(document -> document(document, files)),
            unansweredComments(caseFile).stream(),
            review.stepsAsDrawn().stream().filter(this::isListed).map(this::item),
            step.due().stream().flatMap(this::waitingPeriods))
        .flatMap(items -> items)
        .toList();
  }

  /** Returns the sign-offs of a joint report that other reviews still owe. No reason lifts them. */
  public List<Item> jointSignOffs(Assessment assessment) {
    return JointSignOff.awaitedBy(review, step, assessment).stream()
        .map(
            signOff ->
                new Item(
                    signOff.taskName(),
                    State.MISSING,
                    "This is a joint review, and "
                        + signOff.owner().displayText()
                        + " has not signed off the report.",
                    Optional.empty(),
                    signOff.rule().at(Enforcement.REFUSE)))
        .toList();
  }

  /** Returns what stops a release to the public, unless a reason is given. */
  public List<Item> holds(CaseFile caseFile, Facts facts) {
    if (PublicationRules.of(step.step()).filter(PublicationRules::toEveryAgency).isPresent()) {
      return List.of();
    }
    List<Item> holds = new ArrayList<>();
    review.delay().ifPresent(delay -> holds.add(hold("End the delay", delay.periodText() + ".")));
    Family family =
        Family.of(caseFile.journal(), Instant.MAX)
            .withFacts(facts, caseFile.frameworkOf(review).orElseThrow());
    review.steps().stream()
        .filter(other -> !step.isDone() && isAboutTheFinishedReport(other))
        .findFirst()
        .filter(any -> caseFile.contacts().overlooksAdult(family, today))
        .ifPresent(
            contact ->
                holds.add(
                    hold(
                        "Contact the subject, or say why you will not",
                        Contacts.ADULT_OVERLOOKED,
                        contact.step())));
    ReviewDocuments documents = ReviewDocuments.of(review, caseFile.journal());
    for (OutsideApproval approval : awaitingAmendment(approvalsOnceAmended(), documents)) {
      holds.add(
          hold(
              "Attach the amended report and have it signed off, or say why there is no need",
              "“"
                  + approval.reply().name()
                  + "” asks for changes, and no newer version has been signed off.",
              approval.reply()));
    }
    for (StepStatus notice : outdatedNotices(documents)) {
      int version = report().flatMap(documents::issued).orElseThrow().number();
      holds.add(
          new Item(
              "Send version " + version + ", and record that you have sent it",
              State.MISSING,
              "The report has changed since “" + notice.step().doneName() + "”.",
              Optional.of(notice.step().id()),
              notice.step().rule().at(Enforcement.REFUSE_UNLESS_REASON)));
    }
    return holds;
  }

  /** Returns the steps that sent an earlier version than the one that is to be published. */
  private List<StepStatus> outdatedNotices(ReviewDocuments documents) {
    Optional<DocumentVersion> issued = report().flatMap(documents::issued);
    if (issued.isEmpty()) {
      return List.of();
    }
    List<OutsideApproval> toAmend = approvalsOnceAmended();
    return review.steps().stream()
        .filter(this::gaveNotice)
        .filter(
            other -> toAmend.stream().noneMatch(approval -> approval.includes(other.step().id())))
        .filter(other -> documents.cameAfter(issued.get(), other))
        .toList();
  }

  /** Whether a step can be recorded again, because it holds up a publication until then. */
  public static boolean awaitsResending(
      ReviewStatus review, StepStatus notice, List<JournalEntry> journal, LocalDate today) {
    return notice.state() == StepStatus.State.MET
        && ReportNotices.canBeRepeated(review.type(), notice.step())
        && review.steps().stream()
            .filter(
                other ->
                    other.state() != StepStatus.State.NOT_ASKED
                        && PublicationRules.of(other.step())
                            .filter(rules -> !rules.toEveryAgency())
                            .isPresent())
            .map(other -> new PublicationChecklist(review, other, today))
            .flatMap(
                checklist ->
                    checklist.outdatedNotices(ReviewDocuments.of(review, journal)).stream())
            .anyMatch(outdated -> outdated.step().id().equals(notice.step().id()));
  }

  /** Returns the report, if an outside body asked for changes that have not been signed off. */
  public Optional<ReviewDocument> reportToAmend(List<JournalEntry> journal) {
    return report()
        .filter(
            any ->
                !awaitingAmendment(approvalsOnceAmended(), ReviewDocuments.of(review, journal))
                    .isEmpty());
  }

  /** Returns the outside body's reply that asked for those changes. */
  public Optional<StepStatus> requestToAmend(List<JournalEntry> journal) {
    return awaitingAmendment(approvalsOnceAmended(), ReviewDocuments.of(review, journal)).stream()
        .findFirst()
        .flatMap(approval -> review.step(approval.reply().id()));
  }

  private List<OutsideApproval> awaitingAmendment(
      List<OutsideApproval> approvals, ReviewDocuments documents) {
    return approvals.stream()
        .filter(
            approval ->
                report()
                    .flatMap(documents::issued)
                    .filter(version -> isAmended(version, approval, documents))
                    .isEmpty())
        .toList();
  }

  /** Returns the approvals that let the report be published only once it has been amended. */
  private List<OutsideApproval> approvalsOnceAmended() {
    return OutsideApproval.in(review.type()).stream()
        .filter(
            approval ->
                !step.isDone()
                    && review
                        .step(approval.reply().id())
                        .filter(reply -> followsReport(reply) && comesFirst(reply))
                        .flatMap(StepStatus::outcome)
                        .filter(approval::asksForAmendment)
                        .isPresent())
        .toList();
  }

  /** Whether a version is later than the one that the outside body was sent. */
  private boolean isAmended(
      DocumentVersion version, OutsideApproval approval, ReviewDocuments documents) {
    StepStatus sending = review.step(approval.sending().id()).orElseThrow();
    long replied = review.step(approval.reply().id()).flatMap(StepStatus::sequence).orElse(0L);
    // A review that was added under way had no version when it was sent.
    return (version.number() > 1 && version.sequence() > replied)
        || (sending.met().isPresent() && documents.cameAfter(version, sending));
  }

  /** Whether a step told an outside party of the report, ahead of a publication still to come. */
  private boolean gaveNotice(StepStatus other) {
    return !step.isDone()
        && other.met().isPresent()
        && followsReport(other)
        && (comesFirst(other) || !reportsLaterDecision(other))
        && other.step() instanceof Step.Obligation duty
        && duty.recipients().stream().anyMatch(Owner.Outside.class::isInstance);
  }

  /** Whether a notice follows a decision after the sign-off, and so tells of that decision. */
  private boolean reportsLaterDecision(StepStatus notice) {
    return review.steps().stream()
        .filter(other -> other.step() instanceof Step.Decision && !other.step().signsOffDocument())
        .filter(this::followsReport)
        .anyMatch(other -> review.type().precedes(other.step().id(), notice.step().id()));
  }

  private Optional<Item> unansweredComments(CaseFile caseFile) {
    ReviewDocuments documents = ReviewDocuments.of(review, caseFile.journal());
    return report()
        .filter(document -> Comments.on(documents, document.id()).unanswered() > 0)
        .map(
            document ->
                new Item(
                    "Answer the comments on “" + document.name() + "”",
                    State.ALSO_OWED,
                    "At least one comment has no answer. You can still publish.",
                    Optional.empty(),
                    document.question().rule().orElse(document.step().rule())));
  }

  private Item hold(String name, String detail) {
    return hold(name, detail, step.step());
  }

  /** Publishing in spite of a hold sets aside the rule of the step that asked for the work. */
  private static Item hold(String name, String detail, Step asking) {
    return new Item(
        name,
        State.MISSING,
        detail,
        Optional.empty(),
        asking.rule().at(Enforcement.REFUSE_UNLESS_REASON));
  }

  private Item document(ReviewDocument document, ReleasableFiles files) {
    Optional<DocumentVersion> version = files.approved(document);
    return new Item(
        document.name() + (files.needsSignOff(document) ? " signed off" : " completed"),
        version.isPresent() ? State.DONE : State.MISSING,
        version.map(found -> "Version " + found.number()).orElse(""),
        Optional.empty(),
        document.question().rule().orElse(document.step().rule()));
  }

  /** The step's own prerequisites, anything earlier that can be done now, and its stage's steps. */
  private boolean isListed(StepStatus other) {
    String id = other.step().id();
    return other.state() != StepStatus.State.NOT_ASKED
        && !id.equals(step.step().id())
        && !review.type().precedes(step.step().id(), id)
        && PublicationRules.of(other.step()).isEmpty()
        && (step.step().guard().prerequisites().anyMatch(after -> after.step().equals(id))
            || isAboutTheFinishedReport(other)
            || (comesFirst(other) && !other.isDone() && other.state() != StepStatus.State.WAITS)
            || (other.step().labels().stage().isPresent()
                && other.step().labels().stage().equals(step.step().labels().stage())));
  }

  /**
   * Returns what stops a first edition until the family is prepared. They must not learn of a
   * report from the news, so going ahead without them takes a reason.
   */
  public List<Reason> familyUnprepared(CaseFile caseFile) {
    if (caseFile.contacts().in(StepItems.ForEach.FAMILY_MEMBER).isEmpty()) {
      return List.of();
    }
    return familyContactOwed().stream()
        .map(
            owed ->
                Reason.of(
                        owed.rule().at(Enforcement.REFUSE_UNLESS_REASON),
                        "“" + owed.name() + "” has not been recorded for every family member.")
                    .withRemedy("Record it on the family contact page."))
        .toList();
  }

  /** Returns the hold on a copy whose words are not known to be those that were signed off. */
  public Item copyHold(boolean differs) {
    return hold(
        "Attach a PDF of the signed-off version, or say why this one can be published",
        copyProblem(differs));
  }

  public static String copyProblem(boolean differs) {
    return differs
        ? "The words of the PDF copy differ from those that were signed off."
        : "The PDF copy could not be compared with the version that was signed off.";
  }

  /** Returns the contact with the family about the finished report that is still owed. */
  public List<Step> familyContactOwed() {
    return review.steps().stream()
        .filter(other -> isListed(other) && isAboutTheFinishedReport(other))
        .filter(other -> !other.isDone() && !comesFirst(other))
        .map(StepStatus::step)
        .toList();
  }

  /** Contact with the family that is owed once the report is signed off. */
  private boolean isAboutTheFinishedReport(StepStatus other) {
    return other.step().items().isFor(StepItems.ForEach.FAMILY_MEMBER) && followsReport(other);
  }

  private Optional<ReviewDocument> report() {
    return PublicationRules.of(step.step())
        .flatMap(PublicationRules::document)
        .flatMap(id -> ReviewDocument.find(review.type(), id));
  }

  private boolean followsReport(StepStatus other) {
    return report().stream()
        .anyMatch(document -> review.type().precedes(document.step().id(), other.step().id()));
  }

  private boolean comesFirst(StepStatus other) {
    return review.type().precedes(other.step().id(), step.step().id());
  }

  private Item item(StepStatus other) {
    Step listed = other.step();
    Optional<String> id = Optional.of(listed.id());
    if (!other.isDone()) {
      State state = comesFirst(other) ? State.MISSING : State.ALSO_OWED;
      return new Item(
          listed.taskName(), state, "For " + listed.owner().displayText(), id, listed.rule());
    }
    Optional<String> outcome = other.asMade().outcomeLabel().filter(label -> !label.isEmpty());
    Optional<String> date = other.knownDate().map(when -> LondonTime.format(when.day()));
    String detail =
        Stream.concat(outcome.stream(), date.stream()).collect(Collectors.joining(", "));
    String name = other.fellShort() ? listed.taskName() : listed.doneName();
    return new Item(name, State.DONE, detail, id, listed.rule());
  }

  private Stream<Item> waitingPeriods(StepDeadline due) {
    return Stream.concat(
        due.opens().stream()
            .map(
                opens ->
                    new Item(
                        "Waiting period",
                        opens.tooEarly(new OnDate(today)) ? State.MISSING : State.DONE,
                        "Not before " + opens.displayText(),
                        Optional.empty(),
                        due.rule())),
        due.blackoutDays().filter(days -> days.holds(today)).stream()
            .map(
                days ->
                    new Item(
                        "Days without publication",
                        State.MISSING,
                        "Not " + days.displayText(),
                        Optional.empty(),
                        due.rule())));
  }

  /** Whether a review has come far enough for its publication to be of interest. */
  public static boolean isInSight(ReviewStatus review, StepStatus step) {
    int stage = step.step().labels().stage().map(StepLabels.Stage::position).orElse(0);
    return PublicationRules.of(step.step()).isPresent()
        && review.steps().stream()
            .filter(
                other ->
                    other.step().id().equals(step.step().id())
                        || review.type().precedes(other.step().id(), step.step().id()))
            .filter(
                other ->
                    other.state() == StepStatus.State.OPEN || other.state() == StepStatus.State.MET)
            .anyMatch(
                other ->
                    other.step().labels().stage().map(StepLabels.Stage::position).orElse(0)
                        >= stage - 1);
  }
}
