package org.candour.application.reviews.documents;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;

/**
 * A blank form that a policy supplies: a referral, a return, a report to an outside body or a
 * document.
 *
 * @param type the id of the type of review
 */
public record DocumentTemplate(
    String type, String typeName, String id, String name, List<String> headings) {
  private static final String MARKING =
      "OFFICIAL-SENSITIVE when completed. Unpublished draft until signed off";

  /** Returns the templates of a framework, by type of review. A matter has only documents. */
  public static List<DocumentTemplate> of(Framework framework) {
    return framework.reviews().values().stream()
        .flatMap(type -> type.isMatter() ? documents(type) : of(framework, type))
        .filter(template -> !template.headings().isEmpty())
        .toList();
  }

  /** Returns the id of a document's template. */
  public static String idOf(ReviewDocument document) {
    return "document-" + document.id();
  }

  private static Stream<DocumentTemplate> of(Framework framework, ReviewType type) {
    List<DocumentTemplate> all = new ArrayList<>();
    Stream<String> facts =
        framework.facts().values().stream()
            .filter(fact -> type.referral().facts().contains(fact.id()))
            .map(Field::label);
    all.add(
        in(
            type,
            Paper.REFERRAL,
            "Referral form",
            Stream.concat(facts, labels(type.referral().questions()))));
    type.steps().stream()
        .filter(
            step ->
                type.asksForReturn(step)
                    && step.questions().stream().noneMatch(PathwayQuestion::isDocument))
        .forEach(
            step ->
                all.add(
                    in(
                        type,
                        "return-" + step.id(),
                        "Return form: " + step.name(),
                        labels(step.questions()))));
    type.report()
        .ifPresent(
            report ->
                all.add(
                    in(
                        type,
                        "report",
                        report.name(),
                        report.sections().stream().map(ReportTemplate.Section::name))));
    return Stream.concat(all.stream(), documents(type));
  }

  private static Stream<DocumentTemplate> documents(ReviewType type) {
    return ReviewDocument.of(type).stream()
        .map(
            document ->
                in(type, idOf(document), document.name(), document.rules().template().stream()));
  }

  private static Stream<String> labels(List<PathwayQuestion> questions) {
    return questions.stream().map(question -> question.field().label());
  }

  private static DocumentTemplate in(
      ReviewType type, String id, String name, Stream<String> headings) {
    return new DocumentTemplate(type.id(), type.name(), id, name, headings.distinct().toList());
  }

  GeneratedPaper paper(Letterhead letterhead, Optional<String> reviewName) {
    List<Passage> passages =
        new ArrayList<>(List.of(new Passage.Words(reviewName.orElse(typeName))));
    for (String heading : headings) {
      passages.add(new Passage.Heading(heading));
      passages.add(new Passage.Words("[Write here]"));
    }
    return new GeneratedPaper(
        name, MARKING, passages, name + " (template)", Optional.of(letterhead), List.of());
  }
}
