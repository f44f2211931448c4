package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.files.FileView;
import org.candour.document.pdf.Passage;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.access.PaperSource;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.assessment.StepStatus.State;

/**
 * Builds the parts of a pack for one review: the referral and answers in policy order, then the
 * chronology, then the files.
 */
record ReviewPartsBuilder(PackReviewSnapshot of) {

  /**
   * Returns all the parts.
   *
   * @param files the case's files that the reader may see
   */
  List<PackedPart> all(List<FileView> files) {
    List<PackedPart> parts = new ArrayList<>();
    answered(Paper.REFERRAL, of.review().type().referral().rule()).forEach(parts::add);
    of.review().type().steps().stream()
        .filter(step -> !isBlind(step.id()))
        .forEach(step -> answered(step.id(), step.rule()).forEach(parts::add));
    new MergedChronology(of).all().forEach(parts::add);
    files.stream()
        .filter(file -> file.of().map(ReviewStepKey::review).map(this::isThisReview).orElse(true))
        .flatMap(file -> file(file).stream())
        .forEach(parts::add);
    return parts;
  }

  private boolean isThisReview(String review) {
    return review.equals(of.review().review());
  }

  /**
   * Returns whether the step is one of a mutually blind pair. Neither appears in a pack until both
   * are complete.
   */
  private boolean isBlind(String step) {
    return of.review().type().blind().entrySet().stream()
        .flatMap(pair -> pair.getValue().stream().map(other -> List.of(pair.getKey(), other)))
        .anyMatch(pair -> pair.contains(step) && !pair.stream().allMatch(this::isFinished));
  }

  private boolean isFinished(String step) {
    return of.review()
        .step(step)
        .filter(
            stepStatus -> stepStatus.state() == State.MET || stepStatus.state() == State.NOT_ASKED)
        .isPresent();
  }

  private Stream<PackedPart> answered(String step, Rule rule) {
    List<String> agencies = List.copyOf(of.view().framework().knownAgencies());
    return Engine.paperSources(of.view().history(), of.review(), drawnFrom(step, rule), of.made())
        .stream()
        .filter( // a withdrawn entry is shown only as withdrawn
            drawn ->
                !of.view().partly().contains(drawn.sequence())
                    || of.takenBack().contains(drawn.sequence()))
        .sorted(
            Comparator.comparing(
                drawn -> drawn.agency().map(agencies::indexOf).orElse(Integer.MAX_VALUE)))
        .map(this::answered)
        .filter(
            part ->
                !part.passages().isEmpty()); // the audit trail already shows that the step was done
  }

  /** Defines a paper of one step's answers, excluding those shown in the merged chronology. */
  private Paper drawnFrom(String step, Rule rule) {
    return new Paper(
        "pack",
        "",
        rule,
        of.review().type().id(),
        List.of(step),
        List.of(),
        Optional.empty(),
        new MergedChronology(of)
            .mergingPapers()
            .map(PaperStatus::paper)
            .filter(paper -> paper.drawnFrom().contains(step))
            .findFirst()
            .flatMap(Paper::merges));
  }

  private PackedPart answered(PaperSource drawn) {
    String name =
        drawn.step().equals(Paper.REFERRAL)
            ? "The referral"
            : isNilReturn(drawn) ? "Nil return" : drawn.stepName();
    boolean back = of.takenBack().contains(drawn.sequence());
    List<Passage> passages = new ArrayList<>();
    if (back) {
      passages.add(new Passage.Words("This was withdrawn after the pack was created."));
    } else {
      drawn.outcome().ifPresent(outcome -> passages.add(new Passage.Words(outcome)));
      drawn.lines().forEach(l -> passages.add(new Passage.Answer(l.label(), l.text())));
    }
    return of.part(
        Long.toString(drawn.sequence())
            + Optional.ofNullable(of.corrected().get(drawn.sequence()))
                .map(at -> "." + at)
                .orElse(""),
        drawn.agency().map(id -> of.agency(id) + ": " + name).orElse(name),
        drawn.happened().displayText()
            + (of.corrected().containsKey(drawn.sequence()) ? ", since corrected" : ""),
        back ? "back" : "",
        passages);
  }

  private boolean isNilReturn(PaperSource drawn) {
    return drawn.agency().isPresent()
        && of.review().type().step(drawn.step()).orElse(null) instanceof Step.Obligation duty
        && drawn.outcome().filter(duty::isNilReturn).isPresent();
  }

  /** Returns the version of the file that was the newest when the pack was created. */
  private Optional<PackedPart> file(FileView newest) {
    return Stream.concat(Stream.of(newest), newest.earlier().stream())
        .filter(file -> !file.attached().isAfter(of.made()))
        .findFirst()
        .filter(file -> file.state() == FileView.State.OPENS)
        .map(
            file ->
                of.part(
                    file,
                    file.agency().map(id -> of.agency(id) + ", attached ").orElse("Attached ")
                        + LondonTime.format(file.attached())));
  }
}
