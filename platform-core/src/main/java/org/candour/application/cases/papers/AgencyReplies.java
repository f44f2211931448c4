package org.candour.application.cases.papers;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.Provenance;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.text.NameComparator;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Every agency that was asked for one kind of return, in alphabetical order, with what it sent.
 *
 * @param step the step that asks for the return
 */
public record AgencyReplies(Step step, List<AgencyReply> replies) {

  public AgencyReplies {
    replies =
        replies.stream()
            .sorted(Comparator.comparing(AgencyReply::name, NameComparator.UK))
            .toList();
  }

  /**
   * Reads each kind of return that a review has asked for. One that is hidden from the reader is
   * left out, because it would be listed as not received.
   *
   * @param journal the entries that the paper may quote, up to the time that it was made
   */
  public static List<AgencyReplies> of(CaseView view, ReviewStatus review, Journal journal) {
    return review.steps().stream()
        .filter(step -> review.type().asksForReturn(step.step()))
        .filter(step -> isVisible(view, review, step))
        .map(
            step ->
                new AgencyReplies(
                    step.step(),
                    AgencyReturn.of(review, step).stream()
                        .filter(AgencyReplies::wasAsked)
                        .map(asked -> reply(view, asked, journal))
                        .toList()))
        .filter(kind -> !kind.replies().isEmpty())
        .toList();
  }

  /** Returns text such as "We asked 4 agencies for a return, and all 4 replied." */
  public String sentence() {
    int asked = replies.size();
    int replied = asked - missing().size();
    long nil = replies.stream().filter(AgencyReply::isNil).count();
    String opening =
        "We asked " + Plural.count(asked, "agency", "agencies") + " for a return, and ";
    if (asked == 1) {
      return opening
          + (replied == 0
              ? "it did not reply."
              : nil == 0 ? "it replied." : "it sent a nil return.");
    }
    String all = asked == 2 ? "both" : "all " + asked;
    String some = replied == 0 ? "none" : Integer.toString(replied);
    return opening
        + (replied == asked ? all : some)
        + " replied"
        + (nil == 0 ? "." : ", including " + Plural.count(nil, "nil return") + ".");
  }

  /** Names the agencies whose nil returns cannot be relied on yet. */
  public Optional<String> unconfirmedSentence() {
    List<String> names =
        replies.stream()
            .filter(reply -> reply.kind() == AgencyReply.Kind.UNCONFIRMED_NIL_RETURN)
            .map(AgencyReply::name)
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Plural.choose(names.size(), "The nil return from ", "The nil returns from ")
                + Sentence.and(names)
                + Plural.choose(names.size(), " is", " are")
                + " unconfirmed, because the names or dates of birth to search for have since changed.");
  }

  /**
   * Names the agencies that found information after a nil return, for a paper with no row for each.
   */
  public Optional<String> foundLaterSentence() {
    List<String> names =
        replies.stream().filter(AgencyReply::isFoundLater).map(AgencyReply::name).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Sentence.and(names) + " " + Sentence.uncapitalise(AgencyReturn.FOUND_LATER) + ".");
  }

  /** Returns the agencies that sent nothing. */
  public List<AgencyReply> missing() {
    return replies.stream().filter(reply -> reply.kind() == AgencyReply.Kind.NOTHING).toList();
  }

  /** Names the agencies that had sent nothing by a day, for a paper with no row for each. */
  public Optional<String> missingSentence(LocalDate by) {
    List<String> names = missing().stream().map(AgencyReply::name).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "No return had been received from "
                + Sentence.or(names)
                + " by "
                + LondonTime.format(by)
                + ".");
  }

  private static boolean isVisible(CaseView view, ReviewStatus review, StepStatus step) {
    return view.reads(review.review())
        && view.unseen().stream()
            .filter(hidden -> hidden.review().equals(review.review()))
            .noneMatch(hidden -> hidden.step().id().equals(step.step().id()));
  }

  private static boolean wasAsked(AgencyReturn from) {
    return from.status().isAnswered()
        || from.step().closed().contains(from.agency())
        || from.step().state() == StepStatus.State.OPEN;
  }

  private static AgencyReply reply(CaseView view, AgencyReturn from, Journal journal) {
    Optional<KnownEntry> sent = from.submission(journal);
    Optional<KnownEntry> dated = from.status().isAnswered() ? sent : request(from, journal);
    return new AgencyReply(
        from.agency(),
        FrameworkNames.agency(view.framework(), from.agency()),
        kind(view, from, journal),
        from.step().byAgency().getOrDefault(from.agency(), ""),
        dated
            .filter(entry -> entry.provenance() != Provenance.OUTSIDE_UNDATED)
            .map(entry -> entry.happened().day()),
        sent.map(KnownEntry::sequence));
  }

  private static AgencyReply.Kind kind(CaseView view, AgencyReturn from, Journal journal) {
    if (!from.status().isAnswered()) {
      return AgencyReply.Kind.NOTHING;
    }
    if (from.hasFoundInformation(journal)) {
      return AgencyReply.Kind.FOUND_LATER;
    }
    if (from.status() == AgencyReturn.Status.NIL_RETURN) {
      return from.isUnconfirmed(journal)
          ? AgencyReply.Kind.UNCONFIRMED_NIL_RETURN
          : AgencyReply.Kind.NIL_RETURN;
    }
    // A return whose answers are all withheld looks like one that had none.
    RestrictedContent restricted = RestrictedContent.in(view.history());
    boolean unanswered =
        from.submission(journal)
            .filter(sent -> !view.redacted().contains(sent.sequence()))
            .filter(sent -> restricted.questionsIn(sent.sequence()).isEmpty())
            .filter(
                sent ->
                    sent.event() instanceof ProgressEvent.StepDone done
                        && UploadedReturn.isFileOnly(done, from.duty()))
            .isPresent();
    return unanswered
            && from.entries(journal).anyMatch(entry -> entry.event().attachedFile().isPresent())
        ? AgencyReply.Kind.ONLY_A_FILE
        : AgencyReply.Kind.ANSWERS;
  }

  /** An agency that was added after the request was sent was asked then. */
  private static Optional<KnownEntry> request(AgencyReturn from, Journal journal) {
    ReviewStatus review = from.review();
    Optional<KnownEntry> sent =
        review.type().requestsFor(from.duty().id()).stream()
            .flatMap(duty -> review.step(duty.id()).flatMap(StepStatus::sequence).stream())
            .min(Comparator.naturalOrder())
            .flatMap(journal::find);
    Optional<KnownEntry> added =
        journal
            .active()
            .filter(
                entry ->
                    entry.event() instanceof AgencyEvent.AgenciesNamed named
                        && named.review().equals(review.review())
                        && named.agencies().contains(from.agency()))
            .findFirst();
    return sent.map(
        first -> added.filter(later -> later.sequence() > first.sequence()).orElse(first));
  }
}
