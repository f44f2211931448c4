package org.candour.application.cases.returns;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.TextInput;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.participants.ReturnPeriod;
import org.candour.engine.validation.Journal;

/**
 * The Word form of a request: a box for each question, headed by its wording. It has the case's
 * reference and no names, so that it can be emailed.
 *
 * @param guidance the paragraphs above the questions
 * @param responses the types of return that can be chosen
 * @param entryTitles by question, what each entry of a repeating answer is about
 * @param subjects for reading who was seen; the form does not print them
 */
public record WordForm(
    String reference,
    List<String> guidance,
    List<Option> responses,
    List<PathwayQuestion> questions,
    Map<String, List<String>> entryTitles,
    SeenSubjects subjects) {
  static final String TITLE = "Return form for ";
  static final String MARKING = "OFFICIAL-SENSITIVE";
  static final Field AGENCY = box("@agency", "Your agency", FieldKind.TEXT);
  static final Field SENDER = box("@sender", "Your name", FieldKind.TEXT);

  /** The id of a box for a heading of a document. Its text stays in the file. */
  static final String SECTION = "@section";

  private static final String HOW =
      "Type in the boxes, which grow as you write. Do not change the questions. Add rows to a table if you need them.";
  private static final String END =
      "Upload this form to the request, or send it to the business unit by secure email. If an answer must not be quoted or shared, say so when you send it.";
  private static final String SEVERAL =
      "This request is about more than one person. Cover them all on this form, and say who each answer or event is about.";
  private static final int BLANK_ROWS = 6;

  public static WordForm of(ReturnView view) {
    List<String> guidance = new ArrayList<>(List.of(view.duty().taskName() + "."));
    guidance.addAll(view.duty().labels().guidance());
    sharedPeriod(view).ifPresent(guidance::add);
    if (view.inCase().assessment().facts().bySubject().size() > 1) {
      guidance.add(SEVERAL);
    }
    return new WordForm(
        view.inCase().reference(),
        guidance,
        view.possibleResponses(),
        view.questions(),
        view.questions().stream()
            .collect(
                Collectors.toMap(
                    question -> question.field().id(),
                    view::entryTitles,
                    (first, second) -> first)),
        view.inCase().seenSubjects());
  }

  /**
   * The business unit sends one form to every agency, so it gives only a period that they share.
   */
  private static Optional<String> sharedPeriod(ReturnView view) {
    ReviewStatus review = view.agencyReturn().review();
    Journal journal = Journal.of(view.inCase().history());
    boolean shared =
        !view.isOnBehalf()
            || review.step(view.duty().id()).stream()
                .flatMap(step -> AgencyReturn.of(review, step).stream())
                .filter(other -> other.status().isOwed())
                .allMatch(other -> ReturnPeriod.of(other, journal).equals(view.period()));
    return Optional.of(view.period().instruction()).filter(text -> shared && !text.isEmpty());
  }

  private static Field box(String id, String label, FieldKind kind) {
    return Field.ofPersonal(id, label, kind);
  }

  /** Returns the question that asks for the type of return, if there is a choice. */
  public Optional<Field> response() {
    return responses.size() < 2
        ? Optional.empty()
        : Optional.of(
            new Field(
                ReturnView.CHOSEN,
                "Type of return",
                Optional.empty(),
                FieldKind.CHOICE,
                responses,
                false));
  }

  /** Returns the questions that are answered in a box. */
  public List<Field> fields() {
    return questions.stream()
        .map(PathwayQuestion::field)
        .filter(field -> field.kind() != FieldKind.CHRONOLOGY && field.kind() != FieldKind.DOCUMENT)
        .distinct()
        .toList();
  }

  public Optional<Field> chronology() {
    return questions.stream()
        .map(PathwayQuestion::field)
        .filter(field -> field.kind() == FieldKind.CHRONOLOGY)
        .findFirst();
  }

  /** Returns every box, in order. */
  List<Field> boxes() {
    List<Field> boxes = new ArrayList<>(List.of(AGENCY, SENDER));
    response().ifPresent(boxes::add);
    boxes.addAll(fields());
    for (PathwayQuestion question : questions) {
      if (question.isUpload()) {
        List<String> headings = question.document().template();
        (headings.isEmpty() ? List.of(question.field().label()) : headings)
            .forEach(heading -> boxes.add(box(SECTION, heading, FieldKind.NARRATIVE)));
      }
    }
    return boxes;
  }

  public GeneratedPaper paper() {
    List<Passage> passages = new ArrayList<>();
    guidance.forEach(text -> passages.add(new Passage.Words(text)));
    passages.add(new Passage.Words(HOW));
    boxes().forEach(field -> passages.add(table(field)));
    chronology()
        .ifPresent(
            field -> {
              passages.add(new Passage.Heading(field.label()));
              field.hint().ifPresent(hint -> passages.add(new Passage.Words(hint)));
              passages.add(
                  new Passage.Table(
                      field.label(),
                      columnHeadings(field),
                      Collections.nCopies(
                          BLANK_ROWS, Collections.nCopies(field.parts().size(), ""))));
            });
    passages.add(new Passage.Words(END));
    return new GeneratedPaper(TITLE + reference, MARKING, passages);
  }

  /** Returns the form's own lines outside the boxes, which are no part of a reply. */
  List<String> printedLines() {
    return Stream.of(
            Stream.of(TITLE + reference, MARKING, HOW, END, SEVERAL),
            guidance.stream(),
            chronology().map(Field::label).stream(),
            chronology().flatMap(Field::hint).stream())
        .flatMap(texts -> texts)
        .flatMap(String::lines)
        .toList();
  }

  private Passage table(Field field) {
    List<String> heads = new ArrayList<>(List.of(heading(field)));
    heads.addAll(columnHeadings(field));
    if (field.parts().isEmpty()) {
      return new Passage.Table(field.label(), heads, List.of(List.of("")));
    }

    List<List<String>> rows = new ArrayList<>();
    for (String title : rowTitles(field)) {
      List<String> row = new ArrayList<>(Collections.nCopies(heads.size(), ""));
      row.set(0, title);
      rows.add(row);
    }
    return new Passage.Table(field.label(), heads, rows);
  }

  /** Returns what is printed at the start of each row of a repeating answer. */
  List<String> rowTitles(Field field) {
    List<String> titles = entryTitles.getOrDefault(field.id(), List.of());
    return titles.isEmpty()
        ? IntStream.rangeClosed(1, Math.min(BLANK_ROWS, field.maxRows()))
            .mapToObj(n -> "Entry " + n)
            .toList()
        : titles;
  }

  private String heading(Field field) {
    String hint = String.join(" ", hints(field));
    return TextInput.singleLine(field.label()) + (hint.isEmpty() ? "" : "\n[" + hint + "]");
  }

  /** Returns the parts of the hint that is printed in square brackets under a question. */
  List<String> hints(Field field) {
    return Stream.of(
            condition(field),
            field.hint().orElse(""),
            WrittenAnswer.instruction(field),
            field.none().map(none -> "Or write “" + none + "”.").orElse(""))
        .filter(text -> !text.isEmpty())
        .map(text -> text.replace(']', ')').replace('[', '('))
        .toList();
  }

  private String condition(Field field) {
    List<Option> only =
        responses.stream()
            .filter(
                option ->
                    questions.stream()
                        .anyMatch(
                            question ->
                                question.field().equals(field)
                                    && question.onlyFor().contains(option.id())))
            .toList();
    return only.isEmpty() || only.contains(responses.get(0))
        ? ""
        : only.stream()
            .map(Option::label)
            .collect(Collectors.joining("” or “", "Only for “", "”."));
  }

  List<String> columnHeadings(Field table) {
    return table.parts().stream()
        .map(GroupSubfield::field)
        .map(
            column -> {
              String hint =
                  table.kind() == FieldKind.CHRONOLOGY && column.id().equals(Chronology.EVENT)
                      ? "One event in each row. Say who was involved, and what they saw, heard or were told."
                      : WrittenAnswer.instruction(column);
              if (subjects.several()
                  && Chronology.asksWhoSeen(table)
                  && column.id().equals(Chronology.SEEN)) {
                hint = "Write who was seen, or No.";
              }
              return column.label() + (hint.isEmpty() ? "" : "\n(" + hint + ")");
            })
        .toList();
  }
}
