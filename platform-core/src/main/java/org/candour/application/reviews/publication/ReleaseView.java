package org.candour.application.reviews.publication;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.Prefill;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.publication.ReleaseStatus;

/**
 * What one step publishes, for one reader.
 *
 * @param published the public copy, once there is one
 * @param offered the files that may be published under any of the step's answers
 * @param draftFiles the draft's files, as far as the reader may open them
 * @param original the version that the draft must publish or copy, if the reader may see it
 * @param problems why the draft cannot go ahead as it is
 * @param holds why publishing it would take a reason
 * @param search the result for the draft, if the reader prepares or confirms it
 * @param checkers who can be asked to confirm the draft
 * @param earliestRemoval when it may be taken down; before publication, if it were published today
 * @param canManage whether the reader may prepare and withdraw it
 * @param ownsStep whether the reader may publish it, rather than report that its owner has
 */
public record ReleaseView(
    ReviewStatus review,
    StepStatus step,
    PublicationRules rules,
    ReleaseStatus status,
    Optional<ReleaseRow> published,
    List<PublicationChecklist.Item> checklist,
    List<OfferedFile> offered,
    List<OfferedFile> draftFiles,
    Optional<FileView> original,
    List<Reason> problems,
    List<String> holds,
    Optional<ReleaseSearch> search,
    List<PersonId> checkers,
    Optional<LocalDate> earliestRemoval,
    boolean canManage,
    boolean ownsStep) {

  /**
   * A file of the review.
   *
   * @param label what the public page calls it
   * @param version its number, if it is a signed-off version of a document
   */
  public record OfferedFile(FileView file, String label, Optional<Integer> version) {
    /** Whether it is not one of the review's documents, so that the user says what it is. */
    public boolean isAttachedToStep() {
      return version.isEmpty();
    }

    /** Describes the file as it would be published. */
    ReleaseRow.PublicFile asPublic() {
      return new ReleaseRow.PublicFile(
          file.id(), label, file.file().type(), extension(), file.file().length());
    }

    /** Returns its extension, which matches its content. */
    public String extension() {
      return file.name().substring(file.name().lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the file that the draft declares to be a copy of the signed-off version. */
  Optional<FileView> copy() {
    List<Long> copies = status.draft().map(draft -> draft.event().copies()).orElse(List.of());
    return draftFiles.stream()
        .map(OfferedFile::file)
        .filter(file -> copies.contains(file.sequence()))
        .findFirst();
  }

  /** Whether the policy or a decision rules publication out. */
  public boolean isRuledOut() {
    return step.state() == StepStatus.State.NOT_ASKED;
  }

  public boolean canPrepare() {
    return canManage && !isRuledOut();
  }

  public boolean canWithdraw() {
    return canManage && status.live().isPresent();
  }

  /** Whether the reader may record that it was published without being checked here. */
  public boolean canReportAsPast() {
    return canManage && status.editions().isEmpty() && step.state() == StepStatus.State.OPEN;
  }

  /** Whether the reader cannot publish it, but only report that its owner has. */
  public boolean canOnlyReport() {
    return !ownsStep && step.state() != StepStatus.State.MET;
  }

  public boolean isReadyToPublish() {
    return status.stage() == ReleaseStatus.Stage.CONFIRMED && isSearchCurrent();
  }

  boolean isSearchCurrent() {
    return search.filter(found -> found.obstacles().isEmpty()).isPresent() && !hasNewMatches();
  }

  /** Returns the sequence numbers of the latest edition's files, if it was withdrawn. */
  public List<Long> withdrawnFiles() {
    if (status.withdrawal().isEmpty()) {
      return List.of();
    }
    return status.latest().map(edition -> edition.content().event().files()).orElse(List.of());
  }

  /** Whether the search now finds more than the second person was told about. */
  public boolean hasNewMatches() {
    return search.isPresent()
        && status.submitted().filter(sent -> search.get().matches() > sent.matches()).isPresent();
  }

  /** Returns the step's questions that the user answers when publishing. */
  public List<PathwayQuestion> questions(Facts facts) {
    return askedQuestions(facts).filter(question -> recordedAnswer(question).isEmpty()).toList();
  }

  /** Returns the answers to the step's questions that the release itself gives. */
  Map<String, Value> recordedAnswers(Facts facts) {
    Map<String, Value> answers = new HashMap<>();
    askedQuestions(facts)
        .forEach(
            question ->
                recordedAnswer(question)
                    .ifPresent(value -> answers.put(question.field().id(), value)));
    return answers;
  }

  private Stream<PathwayQuestion> askedQuestions(Facts facts) {
    String answer = status.draft().flatMap(draft -> draft.event().answer()).orElse("");
    return step.step().questions().stream()
        .filter(
            question -> step.state() != StepStatus.State.MET && question.applies(answer, facts));
  }

  private Optional<Value> recordedAnswer(PathwayQuestion question) {
    if (question.prefill().equals(Optional.of(Prefill.REVIEWER_NAMED))) {
      return status.draft().map(draft -> new Value.YesNo(!draft.reviewer().isEmpty()));
    }
    return earliestRemoval
        .filter(day -> question.prefill().equals(Optional.of(Prefill.EARLIEST_REMOVAL)))
        .map(day -> new Value.Moment(new OnDate(day)));
  }

  ReleaseView withSearch(ReleaseSearch result) {
    return new ReleaseView(
        review,
        step,
        rules,
        status,
        published,
        checklist,
        offered,
        draftFiles,
        original,
        problems,
        Stream.concat(
                holds.stream(),
                result
                    .copy()
                    .filter(check -> !check.matches())
                    .map(check -> PublicationChecklist.copyProblem(check.total() > 0))
                    .stream())
            .toList(),
        Optional.of(result),
        checkers,
        earliestRemoval,
        canManage,
        ownsStep);
  }
}
