package org.candour.engine.reports;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * The progress of a review's report, read from the journal.
 *
 * @param edits the latest saved entry of each section, by section id
 * @param answers the latest answer that was saved to each question, by question id
 * @param submission the latest submission, unless a section has been saved since
 * @param response the chair's sign-off or request for changes to the latest submission
 * @param submittedBy who last sent it for sign-off
 * @param signOffLapsed whether the report was signed off and has been changed since
 * @param redirection the latest entry that sent it to another signer
 */
public record ReportStatus(
    Map<String, JournalEntry> edits,
    Map<String, Value> answers,
    List<Value> recommendations,
    Optional<JournalEntry> submission,
    Optional<JournalEntry> response,
    Optional<PersonId> submittedBy,
    boolean signOffLapsed,
    Optional<JournalEntry> redirection) {

  /** The first layout that has a summary page. */
  public static final int FIRST_WITH_SUMMARY = 5;

  private static final int FIRST_WITH_LATER_REPLIES = 6;

  public ReportStatus {
    edits = Map.copyOf(edits);
    answers = Map.copyOf(answers);
  }

  /** The stages of a report. */
  public enum State {
    DRAFT,
    AWAITING_SIGN_OFF,
    CHANGES_REQUESTED,
    SIGNED_OFF
  }

  public static ReportStatus of(String review, List<JournalEntry> journal) {
    Map<String, JournalEntry> edits = new HashMap<>();
    Map<String, Value> answers = new HashMap<>();
    Optional<JournalEntry> submission = Optional.empty();
    Optional<JournalEntry> response = Optional.empty();
    Optional<PersonId> submittedBy = Optional.empty();
    Optional<JournalEntry> redirection = Optional.empty();
    List<Value> recommendations = List.of();
    boolean everSigned = false;
    for (JournalEntry entry : journal) {
      if (!(entry.event() instanceof ReportEvent event) || !event.review().equals(review)) {
        continue;
      }
      if (event instanceof ReportEvent.ReportSectionSaved saved) {
        edits.put(saved.section(), entry);
        recommendations = saved.savedRecommendations().orElse(recommendations);
        saved
            .answers()
            .forEach(
                (key, answer) ->
                    ReportEvent.ReportSectionSaved.questionOf(key)
                        .ifPresent(question -> answers.put(question, answer.open())));
        submission = Optional.empty();
        // a request for changes stays on show while the changes are made
        response = response.filter(ReportStatus::requestsChanges);
      } else if (signerOf(event).isPresent()) {
        submission = Optional.of(entry);
        if (event instanceof ReportEvent.ReportRedirected) {
          redirection = submission;
        }
        PersonId author = entry.metadata().by().person();
        if (submittedBy.isEmpty() || !signerOf(event).equals(Optional.of(author))) {
          submittedBy = Optional.of(author);
        }
        response = Optional.empty();
      } else if (event instanceof ReportEvent.ReportSignedOff
          || event instanceof ReportEvent.ReportReturned) {
        response = Optional.of(entry);
        everSigned |= event instanceof ReportEvent.ReportSignedOff;
      }
    }
    boolean signed = response.filter(entry -> !requestsChanges(entry)).isPresent();
    return new ReportStatus(
        edits,
        answers,
        recommendations,
        submission,
        response,
        submittedBy,
        everSigned && !signed,
        redirection);
  }

  /** Whether it was redirected from its usual signer, and then signed off. */
  public boolean isSignedByStandIn() {
    Optional<PersonId> standIn = redirection.flatMap(entry -> signerOf(entry.event()));
    return state() == State.SIGNED_OFF
        && standIn.isPresent()
        && standIn.equals(submission.flatMap(entry -> signerOf(entry.event())));
  }

  /** Returns to whom an event sends a report for sign-off; empty if it is not a submission. */
  public static Optional<PersonId> signerOf(JournalEvent event) {
    if (event instanceof ReportEvent.ReportRedirected redirected) {
      return Optional.of(redirected.signer());
    }
    return event instanceof ReportEvent.ReportSubmitted submitted
        ? Optional.of(submitted.chair())
        : Optional.empty();
  }

  private static boolean requestsChanges(JournalEntry entry) {
    return entry.event() instanceof ReportEvent.ReportReturned;
  }

  /** Whether the decisions that a review's report describes have all been taken. */
  public static boolean isDecided(ReviewStatus review, ReportTemplate template) {
    List<StepStatus> steps =
        template.decisions().stream().flatMap(id -> review.step(id).stream()).toList();
    return steps.stream().allMatch(StepStatus::isDone)
        && steps.stream().anyMatch(step -> step.state() == StepStatus.State.MET);
  }

  public State state() {
    if (response.isPresent()) {
      return requestsChanges(response.get()) ? State.CHANGES_REQUESTED : State.SIGNED_OFF;
    }
    return submission.isPresent() ? State.AWAITING_SIGN_OFF : State.DRAFT;
  }

  /**
   * Returns the submission whose content is fixed: the one awaiting sign-off, or the signed one.
   */
  public Optional<JournalEntry> fixedVersion() {
    return submission.filter(entry -> state() != State.CHANGES_REQUESTED);
  }

  /** Returns the number of the layout that a submission stores. */
  public static int layoutOf(JournalEvent submission) {
    return submission instanceof ReportEvent.ReportRedirected redirected
        ? redirected.layout()
        : ((ReportEvent.ReportSubmitted) submission).layout().orElse(1);
  }

  /**
   * Whether it opens with its decision and summary, and gives sources in the margin. A version that
   * was fixed in an earlier layout does not.
   */
  public boolean hasSummaryPage() {
    return fixedVersion().stream().allMatch(entry -> layoutOf(entry.event()) >= FIRST_WITH_SUMMARY);
  }

  /** Whether it copies what an agency found after a full return, as well as after a nil return. */
  public boolean hasLaterReplies() {
    return fixedVersion().stream()
        .allMatch(entry -> layoutOf(entry.event()) >= FIRST_WITH_LATER_REPLIES);
  }

  /** Whether a section was last saved with each agency's involvement apart from its text. */
  public boolean hasAgencyBoxes(String section) {
    return Stream.ofNullable(edits.get(section))
        .flatMap(entry -> ReportBoxIds.savedBy(entry.event()))
        .anyMatch(ReportBoxIds::isAgency);
  }

  /** Returns the chair who has to sign the report off now. */
  public Optional<PersonId> awaitedChair() {
    return submission
        .filter(entry -> state() == State.AWAITING_SIGN_OFF)
        .flatMap(entry -> signerOf(entry.event()));
  }

  /** Returns who has to act next: the chair, or the person who has to make the chair's changes. */
  public Optional<PersonId> assignee() {
    return state() == State.CHANGES_REQUESTED ? submittedBy : awaitedChair();
  }

  /** Returns a section's saved text; empty while it follows the record. */
  public Optional<Value> savedText(String section) {
    return Optional.ofNullable(edits.get(section))
        .map(entry -> entry.event().answers().get(ReportEvent.ReportSectionSaved.TEXT))
        .map(Value::open);
  }

  /** Whether words were saved in a question's box. */
  public boolean hasAnswer(String question) {
    return answers.containsKey(question) && !(answers.get(question) instanceof Value.Nil);
  }

  /** Whether a section's answers have taken the place of what it would copy from the record. */
  public boolean answersReplaceCopies(String section) {
    JournalEntry edit = edits.get(section);
    return edit != null
        && edit.event() instanceof ReportEvent.ReportSectionSaved saved
        && saved.replacesCopies();
  }

  /** Returns the sequence number of a section's latest edit, or 0 if it has none. */
  public long revision(String section) {
    return Optional.ofNullable(edits.get(section)).map(JournalEntry::sequence).orElse(0L);
  }
}
