package org.candour.config.body;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.parser.CriterionParser;
import org.candour.config.parser.FrameworkParseContext;
import org.candour.config.parser.KeywordSet;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.quorum.vote.AllAye;
import org.candour.domain.quorum.vote.CastingVote;
import org.candour.domain.quorum.vote.Electorate;
import org.candour.domain.quorum.vote.Hurdle;
import org.candour.domain.quorum.vote.Hurdles;
import org.candour.domain.quorum.vote.Majority;
import org.candour.domain.quorum.vote.Unanimity;
import org.candour.domain.quorum.vote.Voting;
import org.candour.domain.quorum.vote.VotingNotSet;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.jspecify.annotations.Nullable;

/** Parses a body's voting method. The key is required, even if its value is "not set". */
final class VotingParser {
  private static final String AGREEMENT = "agreement of all present";
  private static final String VOTING = "majority of those voting";
  private final FrameworkParseContext context;
  private final Set<String> seats;
  private final Map<String, String> business;
  private Optional<Rule> rule = Optional.empty();

  /**
   * Creates a parser for one body.
   *
   * @param seats the ids of its seats
   * @param business the names of its kinds of business, by id
   */
  VotingParser(FrameworkParseContext context, Set<String> seats, Map<String, String> business) {
    this.context = context;
    this.seats = seats;
    this.business = business;
  }

  /** Returns the rule of the parsed voting method; empty if none is set. */
  Optional<Rule> rule() {
    return rule;
  }

  /** Parses the voting method for a kind of business, if it has its own. */
  Optional<Voting> ofBusiness(YamlSection business) {
    return business.subsection("decides by", this::votingWithRule);
  }

  Voting voting(YamlSection body) {
    Optional<Voting> recommended = body.subsection("recommended way to decide", this::recommended);
    boolean adopted =
        body.node("recommended way to decide").orElse(null) instanceof YamlNode.Keys keys
            && keys.at("adopted").orElse(null) instanceof YamlNode.Text text
            && text.text().equals("yes");
    Optional<YamlNode> declared = body.required("decides by");
    if (declared.isPresent() && declared.get() instanceof YamlNode.Keys) {
      return YamlSection.read(declared.get(), context.frameworkErrors(), this::votingWithRule);
    }
    declared
        .flatMap(body::text)
        .filter(text -> !text.text().equals("not set"))
        .ifPresent(t -> context.reportBadValue(t, "a way of deciding, or “not set”"));
    return new VotingNotSet(recommended, adopted);
  }

  private Voting votingWithRule(YamlSection section) {
    rule = Optional.of(context.rules().of(section));
    return votingMethod(section);
  }

  private Voting recommended(YamlSection section) {
    section.flag("adopted", false);
    return votingMethod(section);
  }

  private Voting votingMethod(YamlSection section) {
    Electorate voters = voters(section);
    if (section.has("hurdles")) {
      return hurdles(section, voters);
    }
    Optional<YamlNode.Text> way = section.requiredText("way");
    String text = way.map(YamlNode.Text::text).orElse(AGREEMENT);
    Optional<Voting> known = Optional.ofNullable(method(text, voters));
    if (known.isEmpty()) {
      way.ifPresent(this::reportUnknownMethod);
    }
    return section
        .node("casting vote")
        .map(
            casting ->
                casting(casting, known.isPresent() && way.isPresent() ? text : VOTING, voters))
        .or(() -> known)
        .orElseGet(() -> new Unanimity(voters));
  }

  private static @Nullable Voting method(String text, Electorate voters) {
    return switch (text) {
      case AGREEMENT -> new Unanimity(voters);
      case VOTING -> new Majority(voters, Majority.Among.VOTING);
      case "majority of those present" -> new Majority(voters, Majority.Among.PRESENT);
      case "majority of the membership" -> new Majority(voters, Majority.Among.ELECTORATE);
      case "all members in favour" -> new AllAye(voters);
      default -> null;
    };
  }

  private Electorate voters(YamlSection section) {
    SeatSelectorParser text = new SeatSelectorParser(context);
    Electorate voters =
        section
            .optionalText("voters")
            .map(id -> Electorate.seats(text.tag(id), text.displayName(id)))
            .orElse(Electorate.members());
    return section.flag("in the room only", false) ? voters.inTheRoom() : voters;
  }

  /** Parses a casting vote, which is valid only with a majority of those voting. */
  private Voting casting(YamlNode node, String way, Electorate voters) {
    if (!way.equals(VOTING)) {
      context.report(
          node.location(),
          Kind.BAD_VALUE,
          "casting vote",
          "valid for this way of deciding: “" + VOTING + "”");
    }
    return YamlSection.read(
        node,
        context.frameworkErrors(),
        section ->
            new CastingVote(
                voters,
                KeywordSet.CASTING.of(section.requiredText("by"), context.frameworkErrors()),
                except(section),
                new CriterionParser(context).parseOptional(section, "when")));
  }

  private Map<String, String> except(YamlSection section) {
    Map<String, String> except = new LinkedHashMap<>();
    for (YamlNode.Text id : section.texts("not on")) {
      String name = business.get(id.text());
      if (name == null) {
        context.names().reportUnresolved("kind of business", id, business.keySet());
      }
      except.put(id.text(), Sentence.uncapitalise(name == null ? id.text() : name));
    }
    return except;
  }

  private void reportUnknownMethod(YamlNode.Text way) {
    context.report(
        way.location(),
        Kind.NOT_ONE_OF,
        way.text(),
        "agreement of all present, majority of those voting, majority of those present,"
            + " majority of the membership, all members in favour");
  }

  /** Parses weighted voting: the weight of each seat and the thresholds that a vote must reach. */
  private Hurdles hurdles(YamlSection section, Electorate voters) {
    Map<String, Integer> weights = new LinkedHashMap<>();
    section
        .entries("weights", node -> section.text(node))
        .forEach((seat, text) -> text.ifPresent(t -> weights.put(seat(seat, t), weight(t))));
    List<Hurdle> hurdles = section.sections("hurdles", this::hurdle);
    if (hurdles.isEmpty()) {
      section.reportError(Kind.NO_PARTS, "hurdles");
    }
    return new Hurdles(
        voters,
        weights,
        KeywordSet.AMONG.of(section.requiredText("share is"), context.frameworkErrors()),
        hurdles);
  }

  private Hurdle hurdle(YamlSection section) {
    return new Hurdle(
        new ThresholdParser(context).bar(section),
        new SeatSelectorParser(context).seats(section),
        KeywordSet.COUNTED.of(section.requiredText("counts"), context.frameworkErrors()));
  }

  private String seat(String id, YamlNode.Text at) {
    if (!seats.contains(id)) {
      context.names().reportUnresolved("seat", new YamlNode.Text(at.location(), id), seats);
    }
    return id;
  }

  private int weight(YamlNode.Text text) {
    return context.wholeNumber(text, "0|[1-9][0-9]{0,3}", "a whole number from 0 to 9999");
  }
}
