package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.papers.AgencyEnquiries;
import org.candour.application.cases.papers.AgencyReplies;
import org.candour.application.cases.papers.AgencyReply;
import org.candour.application.cases.papers.OpeningSentences;
import org.candour.application.cases.papers.PaperSubjects;
import org.candour.application.cases.returns.AnswerPassages;
import org.candour.document.write.pdf.FittedTables;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.contacts.FamilyView;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.tasks.LocalDeadline;
import org.candour.engine.validation.Journal;

/**
 * The page that opens a review's papers: the decision to make, whom it is about, what happened and
 * who replied. Other business has only its decision and returns.
 *
 * @param view the case as it was known when the pack was created, limited to what the reader may
 *     see
 * @param decisions the steps that the readers are asked to decide
 * @param readable the parts of the review that the reader has
 */
record PackSummary(
    CaseView view,
    ReviewStatus review,
    Instant made,
    List<Step> decisions,
    List<PackedPart> readable,
    PaperSubjects subjects,
    RestrictedWords unsafe) {

  /** A longer answer is left to the paper that holds it. */
  private static final int MOST_WORDS = 120;

  private boolean isCase() {
    return view.assessment().matter().isEmpty();
  }

  String title() {
    return isCase() ? "Case summary" : "Summary";
  }

  /** Returns the review's name and reference, and when its report is due. */
  String subtitle() {
    return ReviewName.of(review)
        + " "
        + view.reference()
        + ReviewProgress.of(review, made)
            .clock()
            .map(clock -> " · " + clock.caption() + " by " + dueDates(clock))
            .orElse("");
  }

  private String dueDates(StatutoryClock clock) {
    String end = LondonTime.format(clock.due());
    return LocalDeadline.of(review, clock)
        .map(
            local ->
                LondonTime.format(LondonTime.lastDay(local)) + " (national limit: " + end + ")")
        .orElse(end);
  }

  /** Other business with nothing to decide and no one asked needs no summary. */
  boolean isEmpty() {
    return !isCase() && decisions.isEmpty() && replies().isEmpty();
  }

  /**
   * Returns the page's content.
   *
   * @param pages the first page of each printed part of this pack, by its key
   */
  List<Passage> passages(Map<String, Integer> pages) {
    DecisionBrief brief = new DecisionBrief(view, decisions);
    List<Passage> passages = new ArrayList<>();
    brief.panel().ifPresent(passages::add);
    List<Row> rows = new ArrayList<>();
    if (isCase()) {
      List<Passage> opening = new OpeningSentences(subjects).passages();
      passages.addAll(opening);
      contactPause().ifPresent(rows::add);
      rows.addAll(FamilyRows.of(view, made, subjects).all(!opening.isEmpty()));
      rows.addAll(
          new QuotedAnswers(view, review, made, this::isQuotable, subjects)
              .rows(quoted -> body(quoted, pages)));
    }
    rows.addAll(warnings());
    List<AgencyReplies> replies = replies();
    for (AgencyReplies kind : replies) {
      rows.add(
          new Row(
              "Returns", true, replies.size() > 1 ? kind.step().name() : "", returns(kind, pages)));
    }
    rows.addAll(enquiries());
    if (!rows.isEmpty()) {
      passages.add(new Passage.Labelled(rows));
    }
    passages.addAll(brief.points());
    return passages;
  }

  /** Leaves out who asked, because the summary quotes only what is a part of its pack. */
  private Optional<Row> contactPause() {
    return ContactPause.in(Journal.of(view.history()).asOf(made))
        .map(
            pause ->
                Row.named(
                    "Family contact",
                    new Passage.Urgent(
                        ContactPause.HEADING
                            + ". Contact was paused on "
                            + LondonTime.format(pause.since())
                            + ", and was still paused when this pack was created.")));
  }

  List<String> missingReturns() {
    return replies().stream()
        .flatMap(kind -> kind.missing().stream())
        .map(AgencyReply::name)
        .distinct()
        .toList();
  }

  private List<AgencyReplies> replies() {
    return AgencyReplies.of(
        view, review, Journal.of(view.withoutRestricted().history()).asOf(made));
  }

  private List<Passage> body(QuotedAnswers.Quoted quoted, Map<String, Integer> pages) {
    String text = unsafe.withholdFrom(quoted.text());
    Optional<Integer> page =
        text.split("\\s+", -1).length > MOST_WORDS
            ? readable.stream()
                .filter(part -> part.holds(text))
                .map(part -> pages.get(part.key()))
                .filter(Objects::nonNull)
                .findFirst()
            : Optional.empty();
    return page.map(number -> List.<Passage>of(new Passage.Words("See page " + number + ".")))
        .orElseGet(() -> FittedTables.in(AnswerPassages.of(text)));
  }

  private List<Row> enquiries() {
    AgencyEnquiries enquiries =
        new AgencyEnquiries(view, review, Journal.of(view.history()).asOf(made));
    List<Row> rows = new ArrayList<>();
    enquiries
        .factChecks()
        .forEach(text -> rows.add(Row.named("Fact check", new Passage.Words(text))));
    List<Passage> open = enquiries.stillOpen().stream().<Passage>map(Passage.Urgent::new).toList();
    if (!open.isEmpty()) {
      rows.add(new Row("Waiting for agencies", true, "", open));
    }
    return rows;
  }

  private List<Row> warnings() {
    List<Row> rows = new ArrayList<>();
    FamilyView.in(Journal.of(view.history()).asOf(made), review.review()).stream()
        .filter(given -> partOf(given.sequence()).filter(part -> !part.isWithdrawn()).isPresent())
        .map(given -> new Passage.Words(unsafe.withholdFrom(given.paragraph())))
        .forEach(words -> rows.add(Row.named(FamilyView.HEADING, words)));
    review
        .delay()
        .ifPresent(
            delay ->
                rows.add(
                    Row.named(
                        "Delay",
                        new Passage.RunIn(
                            delay.periodText() + ". ", delay.reviewText(LondonTime.dayOf(made))))));
    view.nationalDeadline(review)
        .ifPresent(
            national ->
                rows.add(
                    Row.named(
                        "National deadline",
                        new Passage.RunIn(
                            "The national Panel may expect the report by "
                                + LondonTime.format(national.due())
                                + ".",
                            ""))));
    return rows;
  }

  private List<Passage> returns(AgencyReplies kind, Map<String, Integer> pages) {
    Optional<Integer> page =
        kind.replies().stream()
            .filter(reply -> !reply.isNil() && !reply.isFoundLater())
            .flatMap(reply -> partOf(reply).stream())
            .map(part -> pages.get(part.key()))
            .filter(Objects::nonNull)
            .min(Comparator.naturalOrder());
    List<Passage> passages = new ArrayList<>();
    Optional<String> nil = names(kind, AgencyReply::isNil);
    if (nil.isEmpty()) {
      String where = page.map(first -> " (page " + first + ")").orElse("");
      passages.add(new Passage.Words(kind.sentence().replaceFirst("\\.$", where + ".")));
    } else {
      String rest = page.map(first -> " For the rest, see page " + first + ".").orElse("");
      passages.add(new Passage.Words(kind.sentence()));
      passages.add(new Passage.Words(nil.get() + " sent a nil return." + rest));
    }
    names(kind, reply -> partOf(reply).filter(PackedPart::isWithdrawn).isPresent())
        .ifPresent(
            names ->
                passages.add(
                    new Passage.Words("Withdrawn after the pack was created: " + names + ".")));
    kind.foundLaterSentence().map(Passage.Urgent::new).ifPresent(passages::add);
    kind.unconfirmedSentence().map(Passage.Urgent::new).ifPresent(passages::add);
    kind.missingSentence(LondonTime.dayOf(made)).map(Passage.Urgent::new).ifPresent(passages::add);
    return passages;
  }

  private static Optional<String> names(AgencyReplies kind, Predicate<AgencyReply> wanted) {
    List<String> names = kind.replies().stream().filter(wanted).map(AgencyReply::name).toList();
    return names.isEmpty() ? Optional.empty() : Optional.of(Sentence.and(names));
  }

  private Optional<PackedPart> partOf(AgencyReply reply) {
    return reply.sequence().flatMap(this::partOf);
  }

  private boolean isQuotable(long sequence) {
    return partOf(sequence).filter(PackedPart::isQuotable).isPresent();
  }

  private Optional<PackedPart> partOf(long sequence) {
    String key = view.id() + "/" + sequence;
    return readable.stream()
        .filter(part -> part.key().equals(key) || part.key().startsWith(key + "."))
        .findFirst();
  }
}
