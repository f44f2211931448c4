package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.papers.AnswerLayout;
import org.candour.application.cases.papers.PaperAnswer;
import org.candour.application.cases.papers.PaperSubjects;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.ProceedingsEvent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Paper;
import org.candour.engine.assessment.DeathHistory;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.reports.Attribution;
import org.candour.engine.reports.ProceedingsUpdate;
import org.candour.engine.reports.ReviewAnswer;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Finds the answers that a case summary quotes: the account, present safety and proceedings. */
final class QuotedAnswers {
  /**
   * An answer with a declared meaning.
   *
   * @param sequence its entry; 0 for a fact of the case
   */
  record Quoted(Field question, Value value, String text, long sequence, Attribution source) {}

  private final CaseView view;
  private final ReviewStatus review;
  private final Instant made;
  private final Predicate<Long> quotable;
  private final PaperSubjects subjects;
  private final List<KnownEntry> entries;
  private final List<CaseReferral> referrals;

  /**
   * Reads a case as it was known when the pack was created.
   *
   * @param quotable whether the reader may read the entry with a sequence number
   */
  QuotedAnswers(
      CaseView view,
      ReviewStatus review,
      Instant made,
      Predicate<Long> quotable,
      PaperSubjects subjects) {
    this.view = view;
    this.review = review;
    this.made = made;
    this.quotable = quotable;
    this.subjects = subjects;
    Journal journal = Journal.of(view.withoutRestricted().history()).asOf(made);
    this.entries = journal.active().toList();
    this.referrals = new CaseReferrals(journal, view.frameworks().versions()).all();
  }

  /** Returns every account, the latest answer about safety and every answer about proceedings. */
  List<Row> rows(Function<Quoted, List<Passage>> body) {
    List<Row> rows = new ArrayList<>();
    for (Meaning meaning : List.of(Meaning.ACCOUNT, Meaning.PRESENT_SAFETY, Meaning.PROCEEDINGS)) {
      List<Quoted> all = answers(meaning);
      List<Quoted> given = all.stream().filter(QuotedAnswers::isGiven).toList();
      int from = meaning == Meaning.PRESENT_SAFETY ? Math.max(0, given.size() - 1) : 0;
      given.subList(from, given.size()).stream()
          .map(quoted -> row(quoted, body))
          .distinct()
          .forEach(rows::add);
      if (given.isEmpty() && isUnrecorded(all)) {
        rows.add(
            Row.named(layout().label(all.get(0).question()), new Passage.Words("Not recorded")));
      }
    }
    return rows;
  }

  /** Returns every answer about proceedings that says something, oldest first. */
  List<Quoted> proceedings() {
    return answers(Meaning.PROCEEDINGS).stream().filter(QuotedAnswers::isGiven).toList();
  }

  private AnswerLayout layout() {
    return new AnswerLayout(subjects.meanings(), RestrictedWords.NONE);
  }

  private static boolean isGiven(Quoted quoted) {
    return !(quoted.value() instanceof Value.NotKnown || quoted.value() instanceof Value.Erased);
  }

  /** An answer that is withheld or erased was still recorded. */
  private boolean isUnrecorded(List<Quoted> asked) {
    return !asked.isEmpty()
        && asked.stream().allMatch(quoted -> quoted.value() instanceof Value.NotKnown)
        && subjects.complete()
        && view.redacted().isEmpty()
        && RestrictedContent.in(view.history()).isEmpty()
        && referrals.stream().map(CaseReferral::sequence).allMatch(quotable);
  }

  private Row row(Quoted quoted, Function<Quoted, List<Passage>> body) {
    Row row =
        layout()
            .row(
                new PaperAnswer(
                    quoted.question(),
                    quoted.value(),
                    quoted.text(),
                    ReviewAnswer.Origin.REFERRAL,
                    quoted.source()));
    List<Passage> passages = body.apply(quoted);
    if (DeathHistory.overtakes(
        Journal.of(view.history()).asOf(made),
        view.frameworks(),
        quoted.question(),
        quoted.sequence())) {
      if (subjects.all().stream().allMatch(subject -> subject.member().hasDied())) {
        return Row.named(row.label(), new Passage.Words("Not recorded since the death"));
      }
      return new Row(row.label(), row.bold(), row.note() + ", before the death", passages);
    }
    return new Row(row.label(), row.bold(), row.note(), passages);
  }

  /** Returns the facts and then the questions that have a meaning, oldest first. */
  private List<Quoted> answers(Meaning meaning) {
    List<Quoted> all = new ArrayList<>();
    Predicate<Field> wanted = field -> subjects.meanings().of(field) == meaning;
    view.framework().facts().values().stream().filter(wanted).map(this::ofFact).forEach(all::add);
    for (KnownEntry entry : inOrderGiven()) {
      Optional<CaseReferral> referral = referralIn(entry);
      if (referral.isPresent()) {
        CaseReferral sent = referral.get();
        for (CaseReferral.Answer answer : sent.quotable(review.type())) {
          if (wanted.test(answer.field()) && !(sent.openedReview() && isFact(answer.field()))) {
            all.add(
                quoted(
                    answer.field(),
                    answer.value(),
                    sent.sequenceOf(answer.field()),
                    Attribution.of(source(sent), sent.entry(), answer.field().id(), entries)));
          }
        }
        sent.questions(review.type())
            .filter(wanted)
            .forEach(
                field ->
                    all.add(quoted(field, unanswered(entry, field), 0, new Attribution("", ""))));
      } else if (entry.event() instanceof ProceedingsEvent && meaning == Meaning.PROCEEDINGS) {
        ProceedingsUpdate.of(entry)
            .map(ProceedingsUpdate::asAnswer)
            .map(
                update ->
                    quoted(
                        update.field(),
                        update.value(),
                        entry.sequence(),
                        Attribution.of(update.source(), entry, update.field().id(), entries)))
            .ifPresent(all::add);
      } else if (entry.event() instanceof StepDone done && meaning != Meaning.ACCOUNT) {
        String source =
            done.agency()
                .map(agency -> FrameworkNames.agency(view.framework(), agency))
                .orElseGet(() -> view.formatter().step(done.review(), done.step()));
        Paper.questions(done.step(), review.type()).stream()
            .map(PathwayQuestion::field)
            .filter(wanted)
            .forEach(
                field ->
                    all.add(
                        quoted(
                            field,
                            done.answers().getOrDefault(field.id(), new Value.NotKnown()),
                            entry.sequence(),
                            Attribution.of(source, entry, field.id(), entries))));
      }
    }
    return all;
  }

  /** Represents a question that a referral asked, so that a missing answer can be reported. */
  private static Value unanswered(KnownEntry entry, Field field) {
    Value given = entry.event().answers().getOrDefault(field.id(), new Value.NotKnown());
    return given.open() instanceof Value.Erased ? new Value.Erased() : new Value.NotKnown();
  }

  private static Quoted quoted(Field field, Value value, long sequence, Attribution source) {
    return new Quoted(field, value.open(), field.fullText(value), sequence, source);
  }

  /** Returns an entry's answer to a question, if it says something. */
  static Optional<Quoted> given(
      Field field, KnownEntry entry, String source, List<KnownEntry> journal) {
    return Optional.ofNullable(entry.event().answers().get(field.id()))
        .map(
            value ->
                quoted(
                    field,
                    value,
                    entry.sequence(),
                    Attribution.of(source, entry, field.id(), journal)))
        .filter(QuotedAnswers::isGiven);
  }

  private boolean isFact(Field field) {
    return view.framework().facts().containsKey(field.id())
        && view.assessment().facts().recordedValue(field.id()).isPresent();
  }

  private Quoted ofFact(Field fact) {
    Value value = view.assessment().facts().of(fact.id());
    Quoted quoted = quoted(fact, value, 0, Attribution.ofFact(fact.id(), value, entries));
    if (!view.assessment().facts().isAnsweredForEach(fact.id())) {
      return quoted;
    }
    String each =
        SubjectView.forEach(
            subjects.all().stream().map(SubjectView::worded).toList(),
            own -> fact.displayText(own.of(fact.id())));
    return new Quoted(fact, new Value.Text(each), each, 0, quoted.source());
  }

  private String source(CaseReferral referral) {
    return referrals.size() == 1 ? "Referral" : referral.title();
  }

  private Optional<CaseReferral> referralIn(KnownEntry entry) {
    return referrals.stream()
        .filter(referral -> referral.sequence() == entry.sequence())
        .findFirst();
  }

  /**
   * Returns the quotable entries. One can join the case after others that were given later, as a
   * waiting referral does. Entries that only share a date stay in the order of the history.
   */
  private List<KnownEntry> inOrderGiven() {
    List<KnownEntry> ordered = new ArrayList<>();
    for (KnownEntry recorded : entries) {
      if (quotable.test(recorded.sequence())) {
        KnownEntry entry = referralIn(recorded).map(CaseReferral::entry).orElse(recorded);
        long earlier =
            ordered.stream()
                .takeWhile(other -> !other.happened().start().isAfter(entry.happened().last()))
                .count();
        ordered.add((int) earlier, entry);
      }
    }
    return ordered;
  }
}
