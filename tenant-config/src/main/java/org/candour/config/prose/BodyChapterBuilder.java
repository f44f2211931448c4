package org.candour.config.prose;

import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.body.Body;
import org.candour.domain.body.ChairNotSet;
import org.candour.domain.body.MeetingProgramme;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.BusinessRules;
import org.candour.domain.framework.Constitution;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.quorum.Quorum;
import org.candour.domain.quorum.QuorumNotSet;
import org.candour.domain.quorum.vote.CastingVote;
import org.candour.domain.quorum.vote.Voting;
import org.candour.domain.quorum.vote.VotingNotSet;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/** Builds the plain-English chapter for a body: its seats, chair, quorum and voting method. */
final class BodyChapterBuilder {
  private static final String BINDS = " It only applies if you adopt it.";
  private static final String ADOPTED =
      "Your documents do not set this, so you adopted the recommendation. ";

  private final FrameworkDisplayNames displayNames;
  private final Constitution constitution;
  private final Body body;
  private final ClauseCollector clauses;

  BodyChapterBuilder(FrameworkDisplayNames displayNames, Constitution constitution) {
    this.displayNames = displayNames;
    this.constitution = constitution;
    this.body = constitution.body();
    this.clauses = new ClauseCollector(displayNames, "bodies." + body.id());
  }

  PolicyChapter chapter() {
    describeAliases();
    describeSeats();
    describeChair();
    quorum(clauses.forKey("quorum"), "Quorum", constitution.quorum(), constitution.quorumRule());
    voting(
        clauses.forKey("decides by"),
        "Decision making",
        constitution.voting(),
        constitution.votingRule());
    constitution.business().forEach(this::business);
    constitution.meetings().forEach(this::describeMeetings);
    constitution
        .agenda()
        .meetsInPublic()
        .ifPresent(
            rule ->
                clauses
                    .forKey("meets in public")
                    .addStatement(
                        rule,
                        "Meetings",
                        "It meets in public, except for items that are exempt for a stated reason. The public can send questions before a meeting starts."));
    constitution.agenda().items().forEach(this::item);
    return clauses.chapter("body-" + body.id(), body.name());
  }

  private void describeMeetings(MeetingProgramme programme) {
    clauses
        .forKey("meetings")
        .addStatement(
            programme.rule(),
            "Meetings",
            "It meets "
                + programme.displayText()
                + GeneralChaptersBuilder.since(programme.since())
                + ".");
  }

  private void item(AgendaItem item) {
    List<String> months =
        item.months().stream()
            .sorted()
            .map(m -> m.getDisplayName(TextStyle.FULL, Locale.UK))
            .toList();
    String schedule = months.isEmpty() ? ", at every meeting" : ", in " + Sentence.and(months);
    clauses
        .forKey("agenda." + item.id())
        .addStatement(
            item.rule(),
            "Standing agenda items",
            item.displayText()
                + (item.lists().isEmpty() ? schedule : ", when there is a review to list"));
    for (AgendaItem.Listing listing : item.lists()) {
      clauses
          .forKey("agenda." + item.id() + ".lists")
          .addStatement(
              item.rule(),
              "Standing agenda items",
              "Each "
                  + FrameworkDisplayNames.quoted(displayNames.review(listing.review()))
                  + " goes on the next agenda under "
                  + FrameworkDisplayNames.quoted(item.name())
                  + " after "
                  + describe(listing)
                  + ".");
    }
  }

  private String describe(AgendaItem.Listing listing) {
    Optional<Step> step =
        displayNames
            .framework()
            .pathway(listing.review())
            .flatMap(type -> type.step(listing.step()));
    String outcome =
        step.map(StepGraph::outcomes).orElse(List.of()).stream()
            .filter(option -> listing.outcome().equals(Optional.of(option.id())))
            .map(option -> " with the outcome " + FrameworkDisplayNames.quoted(option.label()))
            .findFirst()
            .orElse("");
    return FrameworkDisplayNames.quoted(step.map(Step::name).orElse(listing.step())) + outcome;
  }

  private Rule rule() {
    return body.rule().orElseThrow(() -> new IllegalStateException(body.id() + " has no rule"));
  }

  private void describeAliases() {
    if (!body.aliases().isEmpty()) {
      clauses
          .forKey("also called")
          .addStatement(
              rule(), "Other names", "It is also called " + Sentence.and(body.aliases()) + ".");
    }
  }

  private void describeSeats() {
    List<Seat> plain = body.seats().stream().filter(seat -> seat.rule().isEmpty()).toList();
    if (!plain.isEmpty()) {
      clauses
          .forKey("seats")
          .addStatement(
              rule(),
              "Membership",
              "It has "
                  + seats(plain.size())
                  + (plain.size() < body.seats().size() ? " of this type" : "")
                  + ". Unless stated otherwise, each position "
                  + SeatDescriber.USUAL
                  + ":",
              plain.stream()
                  .map(seat -> new SeatDescriber(displayNames, seat).describe())
                  .toList());
    }
    body.seats().forEach(this::seat);
    new EligibilityDescriber(displayNames, body.eligibility(), "to any position in this group")
        .addTo(clauses, rule());
  }

  private static String seats(int count) {
    return Plural.choose(count, "one membership position", count + " membership positions");
  }

  private void seat(Seat seat) {
    seat.rule()
        .ifPresent(
            rule ->
                clauses
                    .forKey("seats." + seat.id())
                    .addStatement(
                        rule,
                        "Membership",
                        "Unless stated otherwise, this position " + SeatDescriber.USUAL + ":",
                        List.of(new SeatDescriber(displayNames, seat).describe())));
    new EligibilityDescriber(
            displayNames,
            seat.eligibility(),
            "to the position " + FrameworkDisplayNames.quoted(seat.name()))
        .addTo(clauses.forKey("seats." + seat.id()), seat.rule().orElseGet(this::rule));
  }

  private void describeChair() {
    RuleDescription description =
        body.chair().describe(displayNames.register(), displayNames.facts());
    if (body.chair() instanceof ChairNotSet) {
      clauses.forKey("chair").addNotSet(rule(), "Chair", description.message());
    } else {
      clauses
          .forKey("chair")
          .addStatement(constitution.chairRule().orElseGet(this::rule), "Chair", description);
    }
  }

  private void quorum(ClauseCollector clauses, String topic, Quorum quorum, Optional<Rule> rule) {
    if (quorum instanceof QuorumNotSet silence) {
      if (!silence.adopted() || silence.recommended().isEmpty()) {
        clauses.addNotSet(rule(), topic, QuorumNotSet.silent().displayText());
      }
      silence
          .recommended()
          .map(BodyChapterBuilder::describeRequirements)
          .ifPresent(text -> recommend("recommended quorum", topic, silence.adopted(), text));
    } else {
      clauses.addStatement(rule.orElseGet(this::rule), topic, describeRequirements(quorum));
    }
  }

  private void recommend(String key, String topic, boolean adopted, RuleDescription rule) {
    String text = adopted ? ADOPTED + rule.message() : "Recommended: " + rule.message() + BINDS;
    clauses.forKey(key).addStatement(rule(), topic, text, rule.parts());
  }

  /** Describes a quorum. A compound quorum becomes a list. */
  private static RuleDescription describeRequirements(Quorum quorum) {
    String whoCounts =
        " Only members and their deputies count, and each person counts once."
            + FrameworkDisplayNames.online(quorum);
    return quorum.parts().isEmpty()
        ? RuleDescription.of(quorum.displayText() + whoCounts)
        : new RuleDescription(
            "All of these must be met." + whoCounts,
            parts(quorum).map(RuleDescription::of).toList());
  }

  private static Stream<String> parts(Quorum quorum) {
    return quorum.parts().isEmpty()
        ? Stream.of(quorum.displayText())
        : quorum.parts().stream().flatMap(BodyChapterBuilder::parts);
  }

  private void voting(ClauseCollector clauses, String topic, Voting voting, Optional<Rule> rule) {
    if (voting instanceof VotingNotSet silence) {
      if (!silence.adopted() || silence.recommended().isEmpty()) {
        clauses.addNotSet(rule(), topic, VotingNotSet.silent().displayText());
      }
      silence
          .recommended()
          .map(way -> new RuleDescription(way.displayText(), weights(way)))
          .ifPresent(
              text -> recommend("recommended way to decide", topic, silence.adopted(), text));
    } else {
      clauses.addStatement(
          rule.orElseGet(this::rule), topic, voting.displayText(), weights(voting));
      if (voting instanceof CastingVote casting && casting.onlyWhen().isPresent()) {
        clauses
            .forKey("casting vote.when")
            .addStatement(
                rule.orElseGet(this::rule),
                topic,
                casting
                    .onlyWhen()
                    .get()
                    .describe(displayNames.facts())
                    .after("The chair only has a casting vote where"));
      }
    }
  }

  private List<RuleDescription> weights(Voting voting) {
    return body.seats().stream()
        .filter(seat -> voting.weights().containsKey(seat.id()))
        .map(
            seat ->
                RuleDescription.of(
                    seat.name() + ": the vote is weighted " + voting.weights().get(seat.id())))
        .toList();
  }

  private void business(String id, BusinessRules business) {
    String topic = business.name();
    ClauseCollector businessClauses = clauses.forKey("business." + id);
    business
        .quorum()
        .ifPresent(
            quorum ->
                quorum(businessClauses.forKey("quorum"), topic, quorum, business.quorumRule()));
    business
        .voting()
        .ifPresent(
            voting ->
                voting(businessClauses.forKey("decides by"), topic, voting, business.votingRule()));
    Rule rule = business.quorumRule().or(business::votingRule).orElseGet(this::rule);
    if (business.quorum().isEmpty()) {
      businessClauses
          .forKey("quorum")
          .addStatement(rule, topic, "The group's usual quorum applies.");
    }
    if (business.voting().isEmpty()) {
      businessClauses
          .forKey("decides by")
          .addStatement(rule, topic, "The group's usual way of deciding applies.");
    }
  }
}
