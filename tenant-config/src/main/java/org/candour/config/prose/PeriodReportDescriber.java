package org.candour.config.prose;

import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.ReportPeriod;

/** Describes the report on a year or quarter that a type of matter produces. */
record PeriodReportDescriber(
    FrameworkDisplayNames displayNames, ReviewType type, PeriodReportTemplate report) {

  void addTo(ClauseCollector clauses) {
    String document =
        ReviewDocument.find(type, report.document())
            .map(ReviewDocument::name)
            .orElse(report.document());
    clauses
        .forKey("period report")
        .addStatement(
            type.rule(),
            "Contents",
            FrameworkDisplayNames.quoted(document)
                + " is drafted from the partnership’s records for each "
                + (report.months() == ReportPeriod.YEAR ? "year" : "quarter")
                + ". The year begins in "
                + report.yearBegins().getDisplayName(TextStyle.FULL, Locale.UK)
                + "."
                + report
                    .strapline()
                    .map(text -> " Its cover says " + FrameworkDisplayNames.quoted(text) + ".")
                    .orElse("")
                + " It has these headings:",
            Stream.concat(sectionsIn(Optional.empty()), report.parts().stream().flatMap(this::part))
                .toList());
  }

  private Stream<RuleDescription> part(PeriodReportTemplate.Part part) {
    StringBuilder text =
        new StringBuilder("Part " + (report.parts().indexOf(part) + 1) + ": " + part.name() + ".");
    append(text, " Its reviews are about ", part.about().stream());
    part.introduction().ifPresent(words -> text.append(" It begins: ").append(words));
    return Stream.concat(
        Stream.of(RuleDescription.of(text.toString())), sectionsIn(Optional.of(part.id())));
  }

  private Stream<RuleDescription> sectionsIn(Optional<String> part) {
    return report.sections().stream()
        .filter(section -> section.part().equals(part))
        .map(this::section);
  }

  private RuleDescription section(PeriodReportTemplate.Section section) {
    StringBuilder text = new StringBuilder(section.name());
    text.append(section.optional() ? " (text is optional)." : ".");
    append(text, " It shows ", section.shows().stream().map(PeriodReportTemplate.Listing::keyword));
    append(text, " It counts the answers to ", section.questions().stream().map(this::question));
    append(text, " Its figures cover only ", section.counts().stream().map(this::typeName));
    append(text, " It lists each ", section.registers().stream().map(this::typeName));
    append(text, " It is usually written by ", section.author().map(Owner::displayText).stream());
    section.hint().ifPresent(hint -> text.append(" Guidance: ").append(hint));
    return RuleDescription.of(text.toString());
  }

  private static void append(StringBuilder text, String opening, Stream<String> items) {
    List<String> all = items.toList();
    if (!all.isEmpty()) {
      text.append(opening).append(Sentence.and(all)).append('.');
    }
  }

  private String typeName(String id) {
    return FrameworkDisplayNames.quoted(
        displayNames.framework().pathway(id).map(ReviewType::name).orElse(id));
  }

  private String question(String id) {
    return FrameworkDisplayNames.quotedQuestion(
        displayNames.framework().reviews().values().stream().flatMap(ReviewType::questions), id);
  }
}
