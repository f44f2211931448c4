package org.candour.config.body;

import java.time.LocalDate;
import java.time.Period;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.parser.CriterionParser;
import org.candour.config.parser.FrameworkDateParser;
import org.candour.config.parser.FrameworkParseContext;
import org.candour.config.parser.KeywordSet;
import org.candour.config.parser.SymbolKind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.body.ChairAlone;
import org.candour.domain.body.ChairByCase;
import org.candour.domain.body.ChairMember;
import org.candour.domain.body.ChairNotSet;
import org.candour.domain.body.ChairOf;
import org.candour.domain.body.ChairOneOf;
import org.candour.domain.body.ChairPost;
import org.candour.domain.body.ChairRotates;
import org.candour.domain.body.ChairRule;
import org.candour.domain.body.ChairTerm;
import org.candour.domain.body.ChairTurn;
import org.candour.domain.body.ChairWithVice;
import org.candour.domain.body.Seat;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.rule.Rule;

/** Parses who chairs a body. The key is required, even if its value is "not set". */
final class ChairParser {
  private final FrameworkParseContext context;
  private Optional<Rule> rule = Optional.empty();
  private boolean set;
  private Map<String, Seat> seats = Map.of();

  ChairParser(FrameworkParseContext context) {
    this.context = context;
  }

  ChairRule chair(YamlSection body, Map<String, Seat> ofBody) {
    seats = ofBody;
    ChairRule chair =
        body.required("chair").map(node -> chair(node, body)).orElse(new ChairNotSet());
    set = !(chair instanceof ChairNotSet);
    return chair;
  }

  /**
   * Returns the rule of the chair last parsed, falling back to the body's. Empty if the chair is
   * not set.
   */
  Optional<Rule> rule(Rule ofBody) {
    return set ? rule.or(() -> Optional.of(ofBody)) : Optional.empty();
  }

  private ChairRule chair(YamlNode node, YamlSection body) {
    if (node instanceof YamlNode.Text) {
      return body.text(node)
          .filter(text -> !text.text().equals("not set"))
          .<ChairRule>map(text -> new ChairPost(post(text)))
          .orElse(new ChairNotSet());
    }
    return YamlSection.read(node, context.frameworkErrors(), this::chairIn);
  }

  private ChairRule chairIn(YamlSection section) {
    rule = Optional.of(context.rules().of(section));
    ChairRule chair = chairOf(section);
    ChairRule both = section.has("vice") ? new ChairWithVice(chair, vice(section)) : chair;
    if (section.has("vice member")) {
      if (section.has("vice")) {
        section.reportError(Kind.NOT_TOGETHER, "vice", "vice member");
      }
      both = new ChairWithVice(chair, member(section, "vice member"));
    }
    return KeywordSet.IF_AWAY.of(section.optionalText("if away"), context.frameworkErrors())
        ? new ChairAlone(both)
        : both;
  }

  /** Parses the vice-chair, which is either a post or an agency's representative. */
  private ChairRule vice(YamlSection section) {
    return section
        .requiredText("vice")
        .<ChairRule>map(
            id ->
                context.names().has(SymbolKind.AGENCY, id.text())
                    ? new ChairOf(id.text())
                    : new ChairPost(post(id)))
        .orElse(new ChairNotSet());
  }

  private ChairRule chairOf(YamlSection section) {
    if (section.has("post")) {
      return new ChairPost(post(section, "post"));
    }
    if (section.has("member")) {
      return member(section, "member");
    }
    if (section.has("one of")) {
      return new ChairOneOf(
          section.texts("one of").stream().map(this::post).toList(), term(section));
    }
    return section.has("rotates") ? rotates(section) : byCase(section);
  }

  private ChairRule member(YamlSection section, String key) {
    Optional<YamlNode.Text> id = section.requiredText(key);
    id.filter(text -> !seats.containsKey(text.text()))
        .ifPresent(text -> context.names().reportUnresolved("seat", text, seats.keySet()));
    return id.map(text -> seats.get(text.text()))
        .<ChairRule>map(ChairMember::new)
        .orElse(new ChairNotSet());
  }

  private ChairRule byCase(YamlSection section) {
    List<ChairByCase.Line> lines = section.sections("by case", this::line);
    return new ChairByCase(lines, post(section, "otherwise"));
  }

  private ChairByCase.Line line(YamlSection section) {
    if (!section.has("when")) {
      section.reportError(Kind.MISSING, "when");
    }
    return new ChairByCase.Line(
        new CriterionParser(context)
            .parseOptional(section, "when")
            .orElse(new Criterion.All(List.of())),
        post(section, "post"));
  }

  private ChairRule rotates(YamlSection section) {
    List<ChairTurn> turns = section.texts("rotates").stream().map(this::turn).toList();
    ChairTerm.Ends ends =
        KeywordSet.ENDS.of(section.optionalText("ends"), context.frameworkErrors());
    boolean passes = section.flag("interest passes it on", false);
    LocalDate since =
        section
            .requiredText("since")
            .map(t -> FrameworkDateParser.parse(t, context.frameworkErrors()))
            .orElse(LocalDate.EPOCH);
    Period every = section.requiredText("every").map(this::period).orElse(Period.ofYears(1));
    return turns.isEmpty()
        ? new ChairNotSet()
        : new ChairRotates(turns, every, since, ends, passes);
  }

  /** Parses one turn of a rotating chair: an agency or a post. */
  private ChairTurn turn(YamlNode.Text id) {
    return context.names().has(SymbolKind.POST, id.text())
        ? ChairTurn.ofPost(id.text())
        : ChairTurn.ofAgency(context.names().check(SymbolKind.AGENCY, id));
  }

  private Optional<ChairTerm> term(YamlSection section) {
    Optional<LocalDate> since =
        section
            .optionalText("since")
            .map(t -> FrameworkDateParser.parse(t, context.frameworkErrors()));
    ChairTerm.Ends ends =
        KeywordSet.ENDS.of(section.optionalText("ends"), context.frameworkErrors());
    if (!section.has("for") && (section.has("since") || section.has("ends"))) {
      section.reportError(Kind.MISSING, "for");
    }
    return section.optionalText("for").map(text -> new ChairTerm(period(text), since, ends));
  }

  private Period period(YamlNode.Text text) {
    if (!text.text().matches("[1-9][0-9]? (year|month)s?")) {
      context.reportBadValue(text, "a number of years or months, such as 1 year");
      return Period.ofYears(1);
    }
    int count = Integer.parseInt(text.text().substring(0, text.text().indexOf(' ')));
    return text.text().contains("year") ? Period.ofYears(count) : Period.ofMonths(count);
  }

  private String post(YamlSection section, String key) {
    return section.requiredText(key).map(this::post).orElse("");
  }

  private String post(YamlNode.Text id) {
    return context.names().check(SymbolKind.POST, id);
  }
}
