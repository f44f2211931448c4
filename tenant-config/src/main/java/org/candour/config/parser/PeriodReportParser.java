package org.candour.config.parser;

import java.util.List;
import java.util.Optional;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.time.ReportPeriod;

/** Parses the report on a year or quarter that a type of matter produces. */
record PeriodReportParser(FrameworkParseContext context) {

  private static final KeywordSet<Integer> LENGTHS =
      new KeywordSet<>(ReportPeriod.YEAR)
          .and("year", ReportPeriod.YEAR)
          .and("quarter", ReportPeriod.QUARTER);
  private static final KeywordSet<PeriodReportTemplate.Listing> LISTINGS =
      KeywordSet.ofEnum(
          PeriodReportTemplate.Listing.REFERRALS, PeriodReportTemplate.Listing::keyword);

  PeriodReportTemplate report(YamlSection section) {
    section.required("sections");
    List<String> counts = types(section, "counts");
    return new PeriodReportTemplate(
        LENGTHS.of(section.requiredText("for each"), context.frameworkErrors()),
        KeywordSet.MONTHS.of(section.requiredText("year begins"), context.frameworkErrors()),
        section.text("document"),
        section.optionalString("strapline"),
        List.copyOf(section.subsections("parts", this::part).values()),
        List.copyOf(section.subsections("sections", heading -> section(heading, counts)).values()));
  }

  private PeriodReportTemplate.Part part(YamlSection section) {
    context.names().checkIdFormat(section);
    return new PeriodReportTemplate.Part(
        section.id(),
        section.text("name"),
        section.optionalString("introduction"),
        section.optionalString("about"));
  }

  private PeriodReportTemplate.Section section(YamlSection section, List<String> reportCounts) {
    context.names().checkIdFormat(section);
    List<PeriodReportTemplate.Listing> shows =
        section.texts("shows").stream()
            .map(text -> LISTINGS.of(Optional.of(text), context.frameworkErrors()))
            .toList();
    List<String> counts = types(section, "counts");
    List<String> questions = section.strings("counts answers to");
    List<String> registers = types(section, "registers");
    return new PeriodReportTemplate.Section(
        section.id(),
        section.text("name"),
        section.optionalString("part"),
        section.optionalString("hint"),
        shows,
        counts.isEmpty() ? reportCounts : counts,
        questions,
        registers,
        section.optionalText("written by").map(new OwnerParser(context)::owner),
        section.flag("optional", false));
  }

  private List<String> types(YamlSection section, String key) {
    return context.names().checkAll(SymbolKind.REVIEW, section.texts(key));
  }
}
