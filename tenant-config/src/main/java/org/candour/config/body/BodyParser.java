package org.candour.config.body;

import java.time.LocalDate;
import java.time.Month;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.parser.CriterionParser;
import org.candour.config.parser.FrameworkParseContext;
import org.candour.config.parser.FrequencyParser;
import org.candour.config.parser.KeywordSet;
import org.candour.config.parser.MonthListParser;
import org.candour.config.parser.SymbolKind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.Agenda;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.AgendaItem.Publicity;
import org.candour.domain.body.AgendaItem.Shows;
import org.candour.domain.body.Body;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.MeetingProgramme;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.BusinessRules;
import org.candour.domain.framework.Constitution;
import org.candour.domain.rule.Rule;

/** Parses a body: its seats, chair, quorum and voting method. */
public record BodyParser(FrameworkParseContext context) {
  private static final KeywordSet<Shows> SHOWS =
      new KeywordSet<>(Shows.OPEN_ACTIONS)
          .and(Shows.OPEN_ACTIONS.keyword(), Shows.OPEN_ACTIONS)
          .and(Shows.OVERDUE_ACTIONS.keyword(), Shows.OVERDUE_ACTIONS);

  public Constitution body(YamlSection section) {
    Rule rule = context.rules().of(section);
    context.duties().ofBody(section);
    QuorumParser quorum = new QuorumParser(context);
    ChairParser chair = new ChairParser(context);
    VotingParser voting = voting(section);
    Map<String, Seat> seats = section.subsections("seats", this::seat);
    Body body =
        new Body(
            section.id(),
            section.text("name"),
            section.strings("also called"),
            List.copyOf(seats.values()),
            chair.chair(section, seats),
            rule.cites(),
            Optional.of(rule),
            new EligibilityParser(context).eligibility(section));
    return new Constitution(
        body,
        chair.rule(rule),
        quorum.quorum(section),
        quorum.rule(),
        voting.voting(section),
        voting.rule(),
        section.subsections("business", kind -> business(kind, section)),
        meetings(section),
        agenda(section));
  }

  private VotingParser voting(YamlSection body) {
    return new VotingParser(context, ids(body, "seats").keySet(), ids(body, "business"));
  }

  /** Returns the names of the entries under a key, by id. */
  private static Map<String, String> ids(YamlSection body, String key) {
    return body.node(key)
        .filter(YamlNode.Keys.class::isInstance)
        .map(
            node -> {
              Map<String, String> ids = new LinkedHashMap<>();
              ((YamlNode.Keys) node)
                  .entries()
                  .forEach((id, entry) -> ids.put(id, name(id, entry.value())));
              return ids;
            })
        .orElse(new LinkedHashMap<>());
  }

  private static String name(String id, YamlNode node) {
    return node.textAt("name").orElse(id);
  }

  private BusinessRules business(YamlSection section, YamlSection body) {
    context.names().checkIdFormat(section);
    QuorumParser quorum = new QuorumParser(context);
    VotingParser voting = voting(body);
    return new BusinessRules(
        section.text("name"),
        quorum.ofBusiness(section),
        quorum.rule(),
        voting.ofBusiness(section),
        voting.rule());
  }

  private Seat seat(YamlSection section) {
    Optional<YamlNode.Text> agency = section.optionalText("agency");
    return new Seat(
        section.id(),
        section.text("name"),
        agency.map(id -> context.names().check(SymbolKind.AGENCY, id)),
        context.names().checkAll(SymbolKind.POST, section.texts("held by")),
        places(section),
        new CriterionParser(context).parseOptional(section, "when"),
        section.texts("is").stream()
            .map(id -> context.names().check(SymbolKind.TAG, id))
            .collect(Collectors.toSet()),
        section.flag("deputy", section.flag("named deputy", false)),
        section.flag("counts", true),
        section.flag("votes", true),
        section.flag("named deputy", false),
        new EligibilityParser(context).eligibility(section),
        context.rules().optionalRule(section));
  }

  private int places(YamlSection section) {
    return section.optionalText("places").map(context::count).orElse(1);
  }

  /** Parses how often a body meets, given as one rule or a list of rules. */
  private List<MeetingProgramme> meetings(YamlSection body) {
    return body.items("meetings").stream()
        .flatMap(
            node -> YamlSection.read(node, context.frameworkErrors(), this::programmes).stream())
        .toList();
  }

  private List<MeetingProgramme> programmes(YamlSection section) {
    Rule rule = context.rules().of(section);
    FrequencyParser part = new FrequencyParser(context);
    Optional<LocalDate> since = part.since(section);
    Optional<MeetingMode> mode =
        section
            .optionalText("held")
            .map(text -> KeywordSet.HELD.of(Optional.of(text), context.frameworkErrors()));
    return part.frequencies(section).stream()
        .map(frequency -> new MeetingProgramme(rule, frequency, mode, since))
        .toList();
  }

  /**
   * Parses a body's standing agenda items, each for every meeting or for meetings in given months.
   */
  private Agenda agenda(YamlSection body) {
    return new Agenda(
        List.copyOf(body.subsections("agenda", this::agendaItem).values()),
        body.subsection("meets in public", context.rules()::of));
  }

  private AgendaItem agendaItem(YamlSection section) {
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
