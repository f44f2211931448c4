package org.candour.config.parser;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.RecurringDuty;

/** Parses the standing duties, which belong to no review, at the top level and in bodies. */
public final class StandingDutiesParser {
  private final FrameworkParseContext context;
  private final Map<String, RecurringDuty> all = new LinkedHashMap<>();

  StandingDutiesParser(FrameworkParseContext context) {
    this.context = context;
  }

  /** Parses the top-level {@code duties}. Duty ids are unique across the whole framework. */
  public void read(YamlSection root) {
    root.subsections("duties", section -> duty(section, Optional.empty()));
  }

  /** Parses the duties declared in a body. */
  public void ofBody(YamlSection body) {
    body.subsections("duties", section -> duty(section, Optional.of(body.id())));
  }

  public Map<String, RecurringDuty> all() {
    return all;
  }

  private RecurringDuty duty(YamlSection section, Optional<String> body) {
    context.names().checkIdFormat(section);
    FrequencyParser part = new FrequencyParser(context);
    RecurringDuty duty =
        new RecurringDuty(
            section.id(),
            section.text("duty"),
            context.rules().of(section),
            new OwnerParser(context).responsible(section),
            section.texts("tells").stream()
                .map(new OwnerParser(context)::recipient)
                .map(Owner::name)
                .toList(),
            part.frequencies(section),
            part.since(section),
            body,
            section
                .optionalText("opens")
                .map(type -> context.names().check(SymbolKind.REVIEW, type)));
    RecurringDuty other = all.putIfAbsent(duty.id(), duty);
    if (other != null) {
      context.report(
          section.location(),
          Kind.NAME_TWICE,
          duty.id(),
          "the duty “" + other.name() + "”",
          "the duty “" + duty.name() + "”");
    }
    return duty;
  }
}
