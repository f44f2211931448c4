package org.candour.config.body;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.part.Name;
import org.candour.config.part.PartContext;
import org.candour.config.part.WordSet;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.quorum.AtLeast;
import org.candour.quorum.Bar;
import org.candour.quorum.Capped;
import org.candour.quorum.DifferentAgencies;
import org.candour.quorum.EachOf;
import org.candour.quorum.Party;
import org.candour.quorum.Quorum;
import org.candour.quorum.QuorumNotSet;
import org.candour.quorum.Remote;
import org.candour.quorum.Share;
import org.candour.quorum.ShareOfFilled;
import org.candour.quorum.Together;
import org.candour.rule.Rule;

/**
 * Parses a body's quorum: either the required attendance, or "not set" with an optional
 * recommendation.
 */
final class QuorumPart {
  /** The value of {@code of} that counts distinct agencies instead of people. */
  private static final String AGENCIES = "different agencies";

  private final PartContext known;
  private Optional<Rule> rule = Optional.empty();

  QuorumPart(PartContext known) {
    this.known = known;
  }

  /** Returns the rule of the parsed quorum; empty if none is set. */
  Optional<Rule> rule() {
    return rule;
  }

  /** Parses the quorum for a kind of business, if it has its own. */
  Optional<Quorum> ofBusiness(Section business) {
    return business.in("quorum", this::ruled);
  }

  Quorum quorum(Section body) {
    Optional<Node> recommended = body.node("recommended quorum");
    Optional<Node> said = body.node("quorum");
    if (said.isPresent() && said.get() instanceof Node.Text text) {
      if (!text.text().equals("not set")) {
        known.defects().add(text.place(), Kind.BAD_VALUE, text.text(), "a quorum, or “not set”");
      }
      return recommended.map(this::recommendation).orElse(QuorumNotSet.silent());
    }
    if (said.isEmpty()) {
      body.lacks("quorum", Kind.QUORUM_NOT_SAID, known.names().called(Name.BODY, body.id()));
    }
    return said.map(node -> Section.read(node, known.defects(), this::ruled))
        .orElse(QuorumNotSet.silent());
  }

  private Quorum ruled(Section section) {
    rule = Optional.of(known.rules().of(section));
    return quorumIn(section);
  }

  private QuorumNotSet recommendation(Node node) {
    return Section.read(
        node,
        known.defects(),
        s -> {
          boolean adopted = s.yes("adopted", false);
          if (!s.has("adopted")) {
            s.missing(Kind.MISSING, "adopted");
          }
          return new QuorumNotSet(Optional.of(quorumIn(s)), adopted);
        });
  }

  private Quorum quorumIn(Section section) {
    Remote remote =
        section
            .maybe("online")
            .map(text -> WordSet.REMOTE.of(Optional.of(text), known.defects()))
            .orElse(Remote.NOT_SAID);
    return parts(section, remote);
  }

  /** Parses the requirements in a section. If there are several, all must be met. */
  private Quorum parts(Section section, Remote remote) {
    List<Quorum> parts = new ArrayList<>();
    List<Party> parties = section.texts("each of").stream().map(this::party).toList();
    if (!parties.isEmpty()) {
      parts.add(new EachOf(parties, remote));
    }
    if (section.has("at least") || section.has("more than")) {
      parts.add(counted(section, remote));
    }
    section
        .items("all of")
        .forEach(
            node -> parts.add(Section.read(node, known.defects(), part -> parts(part, remote))));
    if (parts.isEmpty()) {
      section.missing(Kind.MISSING, "each of");
    }
    return parts.size() == 1
        ? parts.get(0)
        : parts.isEmpty() ? new EachOf(List.of(), remote) : new Together(parts);
  }

  private Quorum counted(Section section, Remote remote) {
    boolean share =
        section.has("more than") || section.maybe("at least").map(BarText::isShare).orElse(false);
    if (share) {
      return new ShareOfFilled(shareOf(section), new SeatsText(known).seats(section), remote);
    }
    int count = section.maybe("at least").map(this::number).orElse(1);
    if (section.maybe("of").map(Node.Text::text).equals(Optional.of(AGENCIES))) {
      if (count < 2) {
        section.missing(Kind.NOT_TOGETHER, "at least: " + count, "of: " + AGENCIES);
      }
      return new DifferentAgencies(Math.max(2, count), remote);
    }
    return section.has("of whom at most")
        ? capped(section, count, remote)
        : new AtLeast(count, of(section), remote);
  }

  private Bar shareOf(Section section) {
    Bar bar = new BarText(known).bar(section);
    section
        .maybe("more than")
        .filter(text -> bar.whole() == 0)
        .ifPresent(
            text ->
                known
                    .defects()
                    .add(text.place(), Kind.BAD_VALUE, text.text(), "a share such as half or 2/3"));
    return bar;
  }

  private Optional<Party> of(Section section) {
    Optional<Node.Text> seats = section.maybe("of seats");
    return seats.isPresent() ? seats.map(this::seatParty) : section.maybe("of").map(this::party);
  }

  private Party seatParty(Node.Text id) {
    SeatsText seats = new SeatsText(known);
    return Party.seat(seats.tag(id), seats.called(id));
  }

  /**
   * Parses {@code of whom at most}. The phrase is ambiguous, so {@code share is} must state the
   * interpretation.
   */
  private Quorum capped(Section section, int count, Remote remote) {
    Optional<Node.Text> most = section.maybe("of whom at most");
    Share share = most.flatMap(this::share).orElse(Share.half());
    Party who =
        section
            .needed("in seats")
            .flatMap(section::text)
            .map(this::seatParty)
            .orElse(Party.seat("", ""));
    return new Capped(
        count,
        who,
        share,
        WordSet.CAPS.of(section.needed("share is").flatMap(section::text), known.defects()),
        remote);
  }

  private Optional<Share> share(Node.Text text) {
    String plain = text.text().equals("half") ? "1/2" : text.text();
    if (plain.matches("[1-9]/[1-9]") && plain.charAt(0) < plain.charAt(2)) {
      return Optional.of(new Share(plain.charAt(0) - '0', plain.charAt(2) - '0'));
    }
    known.defects().add(text.place(), Kind.BAD_VALUE, text.text(), "a share such as half or 2/3");
    return Optional.empty();
  }

  private int number(Node.Text text) {
    if (!text.text().matches("[1-9][0-9]?")) {
      known
          .defects()
          .add(
              text.place(),
              Kind.BAD_VALUE,
              text.text(),
              "a whole number from 1 to 99, or a share such as half or 2/3");
      return 1;
    }
    return Integer.parseInt(text.text());
  }

  private Party party(Node.Text id) {
    Optional<Name> kind = known.names().owner(id);
    String label = kind.map(k -> known.names().called(k, id.text())).orElse(id.text());
    if (kind.isPresent() && kind.get() == Name.AGENCY) {
      return Party.agency(id.text(), label);
    }
    return kind.isPresent() && kind.get() == Name.POST
        ? Party.post(id.text(), "the " + label)
        : Party.tagged(id.text(), label);
  }
}
