package org.candour.application.reviews.reports;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.sections.PrintGaps;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.document.write.drawing.Drawing;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.rule.Sentence;
import org.candour.engine.reports.Attribution;

/**
 * One section of a report.
 *
 * @param genogram follows the leading tables, if the section lists a family with relatives
 * @param content the saved text, or else the draft
 * @param draft the text that the record gives
 * @param revision the sequence number of the entry that last saved it; 0 if there is none
 * @param edit who saved the text; empty while the section follows the record
 * @param written whether it has text of the report's own, and so answers the questions it covers
 * @param questions those that the policy leaves to it, whose answers follow its text
 * @param passages what is printed under its heading
 * @param listing what the editor shows of it beside its boxes
 */
public record ReportSection(
    ReportTemplate.Section template,
    int number,
    List<Passage.Table> leadingTables,
    Optional<Drawing> genogram,
    ReportText content,
    List<Passage.Table> trailingTables,
    String draft,
    long revision,
    Optional<ReportView.Act> edit,
    boolean written,
    List<SectionGap> gaps,
    List<ReportQuestion> questions,
    List<String> recommendations,
    SectionBoxes boxes,
    List<Passage> passages,
    List<Passage> listing) {

  /** The columns of a table of labelled values, which a page shows as a summary list. */
  public static final List<String> DETAIL_COLUMNS = List.of("Item", "Details");

  public ReportSection {
    leadingTables = List.copyOf(leadingTables);
    trailingTables = List.copyOf(trailingTables);
    gaps = List.copyOf(gaps);
    questions = List.copyOf(questions);
    recommendations = List.copyOf(recommendations);
  }

  /** Returns the policy's hint, followed by the questions to answer; empty if there are neither. */
  public Optional<String> hint() {
    String text =
        Stream.concat(
                template.hint().stream(),
                questions.stream().filter(ReportQuestion::required).map(ReportQuestion::label))
            .map(Sentence::withFullStop)
            .collect(Collectors.joining(" "));
    return Optional.of(text).filter(hint -> !hint.isEmpty());
  }

  /** Returns its text without markup. */
  public String text() {
    return content.asPlain();
  }

  public String id() {
    return template.id();
  }

  public String heading() {
    return number + ". " + template.name();
  }

  /** Whether it has to be written or checked before the report can be sent for sign-off. */
  public boolean isMissing() {
    return gaps.stream().anyMatch(SectionGap::blocking);
  }

  /** Returns the parts of its text and answers that may be recommendations. */
  List<String> suggestions() {
    return Stream.concat(
            SuggestedRecommendations.in(template.name(), Attribution.removeFrom(text())).stream(),
            questions.stream()
                .flatMap(
                    question ->
                        SuggestedRecommendations.in(question.label(), question.answer()).stream()))
        .toList();
  }

  /** Whether it is written by answering questions, rather than as one text. */
  public boolean asksQuestions() {
    return questions.stream().anyMatch(question -> !question.listed());
  }

  /** Whether what it copies from the record is waiting to be moved into its answers. */
  public boolean offersDraftAnswers() {
    return revision == 0 && questions.stream().anyMatch(question -> !question.draft().isEmpty());
  }

  /** Returns what a question's box holds: its answer, or else the record's, to be confirmed. */
  public String shownAnswer(ReportQuestion question) {
    return offersDraftAnswers() && question.answer().isEmpty()
        ? question.draft()
        : question.answer();
  }

  /** Returns the section as it is printed. */
  public SectionedDocument.Section printed() {
    return SectionedDocument.Section.headed(id(), heading()).with(passages);
  }

  Passage numberedRecommendations() {
    return new Passage.Items(
        IntStream.range(0, recommendations.size())
            .mapToObj(
                index ->
                    new Passage.Items.Item(
                        (index + 1) + ".", recommendations.get(index), List.of()))
            .toList());
  }

  /** Returns the text in all its boxes. */
  Stream<String> boxTexts() {
    return Stream.of(
            Stream.of(text()),
            questions.stream().map(ReportQuestion::answer),
            boxes.others().stream().filter(box -> box.choices().isEmpty()).map(ReportBox::text))
        .flatMap(texts -> texts);
  }

  /** Returns the gaps that its characters give while it can be changed. */
  public List<SectionGap> printGaps() {
    return printGaps(boxTexts().collect(Collectors.joining()));
  }

  /** Text that has moved to page 1 is still corrected in its section. */
  List<SectionGap> printGaps(String editable) {
    return PrintGaps.in(printed().with(boxTexts().map(Passage.Words::new).toList()), editable);
  }

  ReportSection withGaps(List<SectionGap> more) {
    return with(Stream.concat(gaps.stream(), more.stream()).toList(), passages, listing);
  }

  ReportSection laidOut(List<Passage> printed, List<Passage> besideBoxes) {
    return with(gaps, printed, besideBoxes);
  }

  private ReportSection with(
      List<SectionGap> allGaps, List<Passage> printed, List<Passage> besideBoxes) {
    return new ReportSection(
        template,
        number,
        leadingTables,
        genogram,
        content,
        trailingTables,
        draft,
        revision,
        edit,
        written,
        allGaps,
        questions,
        recommendations,
        boxes,
        printed,
        besideBoxes);
  }
}
