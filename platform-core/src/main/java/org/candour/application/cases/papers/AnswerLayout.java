package org.candour.application.cases.papers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.returns.AnswerPassages;
import org.candour.document.write.pdf.FittedTables;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.TableLayout;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.ReviewAnswer;

/**
 * Lays out answers by their type and length, never by their id. Nothing is cut or reworded.
 *
 * @param unsafe the words to withhold from every answer
 * @param labels gives the label that this paper prints in place of a question, if it has one
 */
public record AnswerLayout(
    DeclaredMeanings meanings, RestrictedWords unsafe, Function<Field, Optional<String>> labels) {

  /** The most characters in an answer that shares a row with others. */
  private static final int LONGEST_FACT = 40;

  private static final Map<Meaning, String> FIXED_LABELS =
      Map.of(
          Meaning.ACCOUNT, "What happened",
          Meaning.PRESENT_SAFETY, "Safety",
          Meaning.PROCEEDINGS, "Parallel proceedings",
          Meaning.INVOLVEMENT, "Involvement");

  public AnswerLayout(DeclaredMeanings meanings, RestrictedWords unsafe) {
    this(meanings, unsafe, question -> Optional.empty());
  }

  /**
   * Returns the layout that prints plain labels in place of questions.
   *
   * @param labels the policy's own labels, by the id of the fact or question
   */
  public static AnswerLayout plain(
      DeclaredMeanings meanings, RestrictedWords unsafe, Map<String, String> labels) {
    return new AnswerLayout(
        meanings,
        unsafe,
        question ->
            Optional.ofNullable(labels.get(question.id()))
                .or(
                    () ->
                        Optional.of("Reasons")
                            .filter(label -> meanings.of(question) == Meaning.REASONS)));
  }

  /** Returns the short answers, a decision's points and then the longer answers. */
  public List<Passage> passages(List<PaperAnswer> answers) {
    return passages(List.of(), answers);
  }

  /** Returns the same, with some other facts before the short answers. */
  public List<Passage> passages(List<Passage.Facts.Fact> leading, List<PaperAnswer> answers) {
    List<PaperAnswer> rest = new ArrayList<>(answers);
    rest.removeIf(
        answer -> answer.value().open() instanceof Value.Erased || answer.text().isBlank());
    List<PaperAnswer> points = rest.stream().filter(this::isPoint).toList();
    List<PaperAnswer> brief = rest.stream().filter(answer -> isFact(answer, answers)).toList();
    rest.removeAll(brief);

    List<Passage> passages = new ArrayList<>();
    List<Passage.Facts.Fact> facts = new ArrayList<>(leading);
    inDateOrder(brief).forEach(answer -> facts.add(fact(answer)));
    if (!facts.isEmpty()) {
      passages.add(new Passage.Facts(facts));
    }
    if (points.size() > 1) {
      rest.removeAll(points);
      passages.add(table(points));
    }
    passages.addAll(labelled(rest));
    return passages;
  }

  /** Returns an answer beside its question, with its source and date in the margin. */
  public Passage.Labelled.Row row(PaperAnswer answer) {
    String label = label(answer.question());
    boolean fixed =
        FIXED_LABELS.containsValue(label) || labels.apply(answer.question()).isPresent();
    return new Passage.Labelled.Row(label, fixed, note(answer), body(answer));
  }

  /** Returns the paper's label for a question, or that of its meaning, or else the question. */
  public String label(Field question) {
    Optional<String> own = labels.apply(question);
    if (own.isPresent()) {
      return own.get();
    }
    // A yes, a no or a date means nothing without its question.
    return question.kind().is(Meaning.Shape.TEXT)
        ? FIXED_LABELS.getOrDefault(meanings.of(question), question.label())
        : question.label();
  }

  /**
   * Returns text such as "Referral, 4 Jan 2027". A statement about the present is dated "as at". A
   * decision's own answers have no note, because the paper says who decided and when.
   */
  public String note(PaperAnswer answer) {
    if (isAboutThePresent(answer.question())) {
      return answer.source().source() + ", " + asAt(answer);
    }
    return answer.origin() == ReviewAnswer.Origin.DECISION
        ? ""
        : answer.source().source() + ", " + LondonTime.shorten(answer.source().date());
  }

  /** Whether an answer describes how things stood when it was given, and so goes out of date. */
  public boolean isAboutThePresent(Field question) {
    Meaning meaning = meanings.of(question);
    return meaning == Meaning.PRESENT_SAFETY || meaning == Meaning.PROCEEDINGS;
  }

  /** Returns an answer's words and any tables in it. */
  public List<Passage> body(PaperAnswer answer) {
    return FittedTables.in(AnswerPassages.of(unsafe.withholdFrom(answer.text())));
  }

  private static String asAt(PaperAnswer answer) {
    return (answer.source().isDated() ? "as at " : "") + LondonTime.shorten(answer.source().date());
  }

  private boolean isPoint(PaperAnswer answer) {
    return answer.origin() == ReviewAnswer.Origin.DECISION
        && !isAboutThePresent(answer.question())
        && answer.text().length() <= LONGEST_FACT
        && (answer.question().kind() == FieldKind.YES_NO
            || answer.question().kind() == FieldKind.CHOICE);
  }

  /** Whether an answer is short enough to share a row with others. */
  public static boolean isBrief(Field question, String text) {
    return text.length() <= LONGEST_FACT
        && question.kind() != FieldKind.NARRATIVE
        && question.kind() != FieldKind.GROUP;
  }

  /** A fact has no margin, so it cannot be an answer that needs its source or date. */
  private boolean isFact(PaperAnswer answer, List<PaperAnswer> all) {
    return isBrief(answer.question(), answer.text())
        && answer.origin() != ReviewAnswer.Origin.AGENCY
        && !isPoint(answer)
        && !isAboutThePresent(answer.question())
        && all.stream()
                .filter(other -> other.question().id().equals(answer.question().id()))
                .count()
            == 1;
  }

  private Passage.Facts.Fact fact(PaperAnswer answer) {
    String text = unsafe.withholdFrom(answer.text());
    return new Passage.Facts.Fact(
        labels.apply(answer.question()).orElse(answer.question().label()),
        answer.question().kind().isDate() ? LondonTime.shorten(text) : text);
  }

  /** The dates change places with each other, and the other answers keep theirs. */
  private static List<PaperAnswer> inDateOrder(List<PaperAnswer> answers) {
    Iterator<PaperAnswer> dates =
        answers.stream()
            .filter(answer -> answer.value().knownDay().isPresent())
            .sorted(Comparator.comparing(answer -> answer.value().knownDay().orElseThrow().first()))
            .iterator();
    List<PaperAnswer> ordered = new ArrayList<>();
    for (PaperAnswer answer : answers) {
      ordered.add(answer.value().knownDay().isPresent() ? dates.next() : answer);
    }
    return ordered;
  }

  private Passage.Table table(List<PaperAnswer> points) {
    return Passage.Table.of(
        "Points considered",
        List.of(
            TableLayout.Column.left("Point considered", 80),
            TableLayout.Column.right("Answer", 20)),
        points.stream()
            .map(
                point ->
                    TableLayout.Row.of(
                        TableLayout.Cell.of(label(point.question())),
                        point.value().open().equals(new Value.YesNo(true))
                            ? TableLayout.Cell.bold(point.text())
                            : TableLayout.Cell.of(point.text())))
            .toList());
  }

  /** A question that agencies answer is a subheading, and the margin names each agency. */
  private List<Passage> labelled(List<PaperAnswer> answers) {
    Map<String, List<PaperAnswer>> byQuestion = new LinkedHashMap<>();
    for (PaperAnswer answer : answers) {
      byQuestion.computeIfAbsent(answer.question().id(), id -> new ArrayList<>()).add(answer);
    }
    List<Passage> passages = new ArrayList<>();
    List<Passage.Labelled.Row> rows = new ArrayList<>();
    for (List<PaperAnswer> same : byQuestion.values()) {
      if (same.stream().anyMatch(answer -> answer.origin() == ReviewAnswer.Origin.AGENCY)) {
        flush(rows, passages);
        passages.add(new Passage.Subheading(label(same.get(0).question())));
        passages.add(new Passage.Labelled(same.stream().map(this::bySource).toList()));
      } else {
        same.forEach(answer -> rows.add(row(answer)));
      }
    }
    flush(rows, passages);
    return passages;
  }

  private Passage.Labelled.Row bySource(PaperAnswer answer) {
    String note = isAboutThePresent(answer.question()) ? Sentence.capitalise(asAt(answer)) : "";
    return new Passage.Labelled.Row(answer.source().source(), true, note, body(answer));
  }

  private static void flush(List<Passage.Labelled.Row> rows, List<Passage> passages) {
    if (!rows.isEmpty()) {
      passages.add(new Passage.Labelled(List.copyOf(rows)));
      rows.clear();
    }
  }
}
