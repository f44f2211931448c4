package org.candour.web.files;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.actions.ActionView;
import org.candour.casework.cases.CaseView;
import org.candour.casework.files.FileView;
import org.candour.casework.files.FilesView;
import org.candour.casework.files.Where;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.journal.StepOf;
import org.candour.pathway.Paper;
import org.candour.wording.FrameworkNames;

/**
 * Lists and encodes what a case's file can be attached to. The form value is empty for the whole
 * case; otherwise it is the review, the step and optionally the agency, separated by slashes.
 *
 * @param picked the selected value
 */
record Places(FilesView view, String picked) {
  private static final Set<State> BEGUN =
      Set.of(State.OPEN, State.MET, State.RETURNED, State.WITH_LADDER);

  /** Parses a form value into an attachment target. */
  static Where where(String reference, String said) {
    String[] parts = said.split("/", -1);
    return parts.length < 2
        ? new Where.InCase(reference)
        : new Where.InCase(
            reference,
            Optional.of(new StepOf(parts[0], parts[1])),
            parts.length > 2 ? Optional.of(parts[2]) : Optional.empty());
  }

  /** Encodes a file's target as a form value. */
  static String value(FileView file) {
    return file.of()
        .map(of -> of.review() + "/" + of.step() + file.agency().map("/"::concat).orElse(""))
        .orElse("");
  }

  /** Returns the targets available to the user; none for a meeting. */
  List<FilesPage.Place> all() {
    List<FilesPage.Place> places = new ArrayList<>();
    view.inCase()
        .ifPresent(
            its -> {
              places.add(place("", "The case as a whole"));
              its.assessment().all().forEach(review -> places.addAll(of(review, its)));
            });
    return places;
  }

  private List<FilesPage.Place> of(ReviewStanding review, CaseView its) {
    List<FilesPage.Place> places = new ArrayList<>();
    if (!review.type().isOfCase()) {
      places.add(
          place(review.review() + "/" + Paper.REFERRAL, "The referral: " + review.type().name()));
    }
    its.assessment().plan().actions().stream()
        .filter(one -> one.review().equals(review.review()))
        .filter(one -> its.caller().runs() || its.caller().agencies().contains(one.agency()))
        .forEach(
            one -> places.add(place(review.review() + "/" + one.action(), words(one.action()))));
    review.steps().stream()
        .filter(step -> BEGUN.contains(step.state()))
        .forEach(step -> places.addAll(of(step, review, its)));
    return places;
  }

  private List<FilesPage.Place> of(StepStanding step, ReviewStanding review, CaseView its) {
    String value = review.review() + "/" + step.step().id();
    Collection<String> agencies = step.agencies();
    if (!agencies.isEmpty()) {
      return agencies.stream()
          .filter(agency -> its.caller().runs() || its.caller().agencies().contains(agency))
          .map(agency -> place(value + "/" + agency, words(step, Optional.of(agency), its)))
          .toList();
    }
    boolean theirs =
        its.caller().runs()
            || picked.equals(value)
            || its.theirs().stream()
                .anyMatch(
                    one ->
                        one.review().equals(review.review())
                            && one.step().equals(step.step().id()));
    return theirs ? List.of(place(value, words(step, Optional.empty(), its))) : List.of();
  }

  private static String words(StepStanding step, Optional<String> agency, CaseView its) {
    return step.step().name()
        + agency.map(id -> ": " + FrameworkNames.agency(its.framework(), id)).orElse("");
  }

  private FilesPage.Place place(String value, String label) {
    boolean its = !picked.isEmpty() && value.startsWith(picked + "/");
    return new FilesPage.Place(value, label, its || value.equals(picked));
  }

  /** Describes a file's target; empty for the case or the meeting as a whole. */
  String words(FileView file) {
    return view.inCase()
        .flatMap(its -> file.of().map(of -> words(of, file.agency(), its)))
        .orElse("");
  }

  private static String words(String action) {
    return "Action " + ActionView.number(action);
  }

  private static String words(StepOf of, Optional<String> agency, CaseView its) {
    if (its.assessment().plan().action(of.step(), of.review()).isPresent()) {
      return words(of.step());
    }
    return of.step().equals(Paper.REFERRAL)
        ? "The referral"
        : its.assessment()
            .review(of.review())
            .flatMap(review -> review.step(of.step()))
            .map(step -> words(step, agency, its))
            .orElse("A step of this case");
  }
}
