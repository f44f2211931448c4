package org.candour.config.body;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.parser.FrameworkParseContext;
import org.candour.config.parser.KeywordSet;
import org.candour.config.parser.SymbolKind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.quorum.AtLeast;
import org.candour.domain.quorum.CappedQuorum;
import org.candour.domain.quorum.CombinedQuorum;
import org.candour.domain.quorum.DifferentAgencies;
import org.candour.domain.quorum.EachOf;
import org.candour.domain.quorum.Quorum;
import org.candour.domain.quorum.QuorumNotSet;
import org.candour.domain.quorum.QuorumParty;
import org.candour.domain.quorum.RemoteAttendanceRule;
import org.candour.domain.quorum.Share;
import org.candour.domain.quorum.ShareOfFilled;
import org.candour.domain.quorum.Threshold;
import org.candour.domain.rule.Rule;

/**
 * Parses a body's quorum: either the required attendance, or "not set" with an optional
 * recommendation.
 */
final class QuorumParser {
  /** The value of {@code of} that counts distinct agencies instead of people. */
  private static final String AGENCIES = "different agencies";

  private final FrameworkParseContext context;
  private Optional<Rule> rule = Optional.empty();

  QuorumParser(FrameworkParseContext context) {
    this.context = context;
  }

  /** Returns the rule of the parsed quorum; empty if none is set. */
  Optional<Rule> rule() {
    return rule;
  }

  /** Parses the quorum for a kind of business, if it has its own. */
  Optional<Quorum> ofBusiness(YamlSection business) {
    return business.subsection("quorum", this::quorumWithRule);
  }

  Quorum quorum(YamlSection body) {
    Optional<YamlNode> recommended = body.node("recommended quorum");
    Optional<YamlNode> declared = body.node("quorum");
    if (declared.isPresent() && declared.get() instanceof YamlNode.Text text) {
      if (!text.text().equals("not set")) {
        context.reportBadValue(text, "a quorum, or “not set”");
      }
      return recommended.map(this::recommendation).orElse(QuorumNotSet.silent());
    }
    if (declared.isEmpty()) {
      body.reportMissingKey(
          "quorum", Kind.QUORUM_NOT_SAID, context.names().displayName(SymbolKind.BODY, body.id()));
    }
    return declared
        .map(node -> YamlSection.read(node, context.frameworkErrors(), this::quorumWithRule))
        .orElse(QuorumNotSet.silent());
  }

  private Quorum quorumWithRule(YamlSection section) {
    rule = Optional.of(context.rules().of(section));
    return quorumIn(section);
  }

  private QuorumNotSet recommendation(YamlNode node) {
    return YamlSection.read(
        node,
        context.frameworkErrors(),
        s -> {
          boolean adopted = s.flag("adopted", false);
          if (!s.has("adopted")) {
            s.reportError(Kind.MISSING, "adopted");
          }
          return new QuorumNotSet(Optional.of(quorumIn(s)), adopted);
        });
  }

  private Quorum quorumIn(YamlSection section) {
    RemoteAttendanceRule remote =
        section
            .optionalText("online")
            .map(text -> KeywordSet.REMOTE.of(Optional.of(text), context.frameworkErrors()))
            .orElse(RemoteAttendanceRule.NOT_SAID);
    return parts(section, remote);
  }

  /** Parses the requirements in a section. If there are several, all must be met. */
  private Quorum parts(YamlSection section, RemoteAttendanceRule remote) {
    List<Quorum> parts = new ArrayList<>();
    List<QuorumParty> parties = section.texts("each of").stream().map(this::party).toList();
    if (!parties.isEmpty()) {
      parts.add(new EachOf(parties, remote));
    }
    if (section.has("at least") || section.has("more than")) {
      parts.add(counted(section, remote));
    }
    section
        .items("all of")
        .forEach(
            node ->
                parts.add(
                    YamlSection.read(
                        node, context.frameworkErrors(), part -> parts(part, remote))));
    if (parts.isEmpty()) {
      section.reportError(Kind.MISSING, "each of");
      return new EachOf(List.of(), remote);
    }
    return parts.size() == 1 ? parts.get(0) : new CombinedQuorum(parts);
  }

  private Quorum counted(YamlSection section, RemoteAttendanceRule remote) {
    boolean share =
        section.has("more than")
            || section.optionalText("at least").map(ThresholdParser::isShare).orElse(false);
    if (share) {
      return new ShareOfFilled(
          shareOf(section), new SeatSelectorParser(context).seats(section), remote);
    }
    int count = section.optionalText("at least").map(this::number).orElse(1);
    Optional<QuorumParty> among =
        section.peek("of whom at most") || section.peek("of seats")
            ? Optional.empty()
            : section.optionalText("among").map(this::party);
    if (section.optionalString("of").equals(Optional.of(AGENCIES))) {
      if (count < 2) {
        section.reportError(Kind.NOT_TOGETHER, "at least: " + count, "of: " + AGENCIES);
      }
      return new DifferentAgencies(Math.max(2, count), among, remote);
    }
    if (among.isPresent()) {
      section.reportError(Kind.NOT_TOGETHER, "among", "a quorum that does not count " + AGENCIES);
    }
    return section.has("of whom at most")
        ? capped(section, count, remote)
        : new AtLeast(count, of(section), remote);
  }

  private Threshold shareOf(YamlSection section) {
    Threshold bar = new ThresholdParser(context).bar(section);
    section
        .optionalText("more than")
        .filter(text -> bar.whole() == 0)
        .ifPresent(text -> context.reportBadValue(text, "a share such as half or 2/3"));
    return bar;
  }

  private Optional<QuorumParty> of(YamlSection section) {
    Optional<YamlNode.Text> seats = section.optionalText("of seats");
    return seats.isPresent()
        ? seats.map(this::seatParty)
        : section.optionalText("of").map(this::party);
  }

  private QuorumParty seatParty(YamlNode.Text id) {
    SeatSelectorParser seats = new SeatSelectorParser(context);
    return QuorumParty.seat(seats.tag(id), seats.displayName(id));
  }

  /**
   * Parses {@code of whom at most}. The phrase is ambiguous, so {@code share is} must state the
   * interpretation.
   */
  private Quorum capped(YamlSection section, int count, RemoteAttendanceRule remote) {
    Optional<YamlNode.Text> maximum = section.optionalText("of whom at most");
    Share share = maximum.flatMap(this::share).orElse(Share.half());
    QuorumParty counted =
        section.requiredText("in seats").map(this::seatParty).orElse(QuorumParty.seat("", ""));
    return new CappedQuorum(
        count,
        counted,
        share,
        KeywordSet.CAPS.of(section.requiredText("share is"), context.frameworkErrors()),
        remote);
  }

  private Optional<Share> share(YamlNode.Text text) {
    String plain = text.text().equals("half") ? "1/2" : text.text();
    if (plain.matches("[1-9]/[1-9]") && plain.charAt(0) < plain.charAt(2)) {
      return Optional.of(new Share(plain.charAt(0) - '0', plain.charAt(2) - '0'));
    }
    context.reportBadValue(text, "a share such as half or 2/3");
    return Optional.empty();
  }

  private int number(YamlNode.Text text) {
    return context.wholeNumber(
        text, "[1-9][0-9]?", "a whole number from 1 to 99, or a share such as half or 2/3");
  }

  private QuorumParty party(YamlNode.Text id) {
    Optional<SymbolKind> kind = context.names().owner(id);
    String label = kind.map(k -> context.names().displayName(k, id.text())).orElse(id.text());
    if (kind.isPresent() && kind.get() == SymbolKind.AGENCY) {
      return QuorumParty.agency(id.text(), label);
    }
    return kind.isPresent() && kind.get() == SymbolKind.POST
        ? QuorumParty.post(id.text(), "the " + label)
        : QuorumParty.tagged(id.text(), label);
  }
}
