package org.candour.config.body;

import java.time.Month;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.config.parser.FrameworkParseContext;
import org.candour.config.parser.KeywordSet;
import org.candour.config.parser.MonthListParser;
import org.candour.config.parser.SymbolKind;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.Agenda;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.AgendaItem.Publicity;
import org.candour.domain.body.AgendaItem.Shows;

/**
 * Parses a body's standing agenda items, each for every meeting or for meetings in given months.
 */
record AgendaParser(FrameworkParseContext context) {
  private static final KeywordSet<Shows> SHOWS =
      new KeywordSet<>(Shows.OPEN_ACTIONS)
          .and(Shows.OPEN_ACTIONS.keyword(), Shows.OPEN_ACTIONS)
          .and(Shows.OVERDUE_ACTIONS.keyword(), Shows.OVERDUE_ACTIONS);

  Agenda agenda(YamlSection body) {
    return new Agenda(
        List.copyOf(body.subsections("agenda", this::item).values()),
        body.subsection("meets in public", context.rules()::of));
  }

  private AgendaItem item(YamlSection section) {
    context.names().checkIdFormat(section);
    Optional<String> open = section.optionalString("public");
    boolean exempt = open.equals(Optional.of("no"));

    return new AgendaItem(
        section.id(),
        section.text("name"),
        context.rules().of(section),
        section.has("in") ? MonthListParser.of(section, "in", context) : Set.<Month>of(),
        publicity(section, exempt),
        exempt ? Optional.of(section.text("because")) : Optional.empty(),
        section.sections("lists", this::listing),
        section
            .optionalText("shows")
            .map(text -> SHOWS.of(Optional.of(text), context.frameworkErrors())));
  }

  private AgendaItem.Listing listing(YamlSection section) {
    return new AgendaItem.Listing(
        section
            .requiredText("review")
            .map(id -> context.names().check(SymbolKind.REVIEW, id))
            .orElse(""),
        section.text("step"),
        section.optionalString("came to"));
  }

  private static Publicity publicity(YamlSection section, boolean exempt) {
    if (section.flag("public", false)) {
      return Publicity.PUBLIC;
    }
    return exempt ? Publicity.EXEMPT : Publicity.NOT_SET;
  }
}
