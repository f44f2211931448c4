package org.candour.config.parser;

import java.util.List;
import java.util.Optional;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;

/** Parses the report that a review sends to an outside body. */
record ReportParser(FrameworkParseContext context) {

  ReportTemplate report(YamlSection section) {
    OwnerParser owners = new OwnerParser(context);
    section.required("sections");
    return new ReportTemplate(
        section.text("name"),
        section.requiredText("to").map(owners::recipient).orElse(new Owner.Outside("")),
        section.optionalString("address"),
        section.optionalString("their reference"),
        requiredIds(section, "decided at"),
        requiredIds(section, "sent at"),
        section.optionalText("signed off by").map(owners::owner),
        section.optionalString("key events in"),
        List.copyOf(section.subsections("sections", this::section).values()));
  }

  private ReportTemplate.Section section(YamlSection section) {
    context.names().checkIdFormat(section);
    return new ReportTemplate.Section(
        section.id(),
        section.text("name"),
        section.optionalString("hint"),
        section.texts("shows").stream()
            .map(
                text -> KeywordSet.REPORT_LISTINGS.of(Optional.of(text), context.frameworkErrors()))
            .toList(),
        section.strings("drafted from"),
        section.strings("covers"),
        section.flag("optional", false),
        section.flag("needs text", false));
  }

  private static List<String> requiredIds(YamlSection section, String key) {
    section.required(key);
    return section.strings(key);
  }
}
