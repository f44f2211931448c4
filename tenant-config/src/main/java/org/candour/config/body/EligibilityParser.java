package org.candour.config.body;

import java.util.Optional;
import org.candour.config.parser.CriterionParser;
import org.candour.config.parser.FrameworkParseContext;
import org.candour.config.parser.SymbolKind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.Eligibility;
import org.candour.domain.body.Exclusion;
import org.candour.domain.rule.Rule;

/** Parses the conditions of an appointment: exclusions, required declarations and who appoints. */
public record EligibilityParser(FrameworkParseContext context) {

  public Eligibility eligibility(YamlSection section) {
    return new Eligibility(
        section.sections("not if", this::exclusion),
        context.names().checkAll(SymbolKind.APPOINTMENT_ASK, section.texts("appointment asks")),
        context.names().checkAll(SymbolKind.POST, section.texts("appointed by")));
  }

  private Exclusion exclusion(YamlSection section) {
    Optional<Rule> rule = context.rules().optionalRule(section);
    boolean deputies = section.flag("deputies only", false);
    boolean optional = section.flag("optional in the api", false);
    Optional<YamlNode.Text> tag = section.optionalText("works for");
    if (tag.filter(text -> text.text().equals(Exclusion.WorksForOne.ANY_AGENCY)).isPresent()) {
      return new Exclusion.WorksForOne(
          Exclusion.WorksForOne.ANY_AGENCY, "one of the partnership’s agencies", rule, deputies);
    }
    return tag.isPresent()
        ? new Exclusion.WorksForOne(
            context.names().check(SymbolKind.TAG, tag.get()),
            context.names().displayName(SymbolKind.TAG, tag.get().text()),
            rule,
            deputies)
        : new Exclusion.Declared(
            new CriterionParser(context, SymbolKind.APPOINTMENT_ASK).parseInline(section),
            rule,
            deputies,
            optional);
  }
}
