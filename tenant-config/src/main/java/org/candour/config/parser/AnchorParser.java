package org.candour.config.parser;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.DeadlineAnchor;

/**
 * Parses the event that a time limit counts from: the referral, a date fact, another step of the
 * review, the request for a return, a planned date, a body's next meeting, or the first or last of
 * several.
 */
record AnchorParser(FrameworkParseContext context, StepSymbolTable steps, String ownStep) {
  static final String REFERRAL = "referral";
  private static final String REQUEST = "the request";
  private static final String DELAY = "the delay";
  private static final String PLANNED = "planned ";
  private static final Pattern MEETING =
      Pattern.compile("next meeting (of|in the calendar of) (\\S+)(?: after (\\S+))?");

  /** Parses the event under {@code of}. */
  DeadlineAnchor of(YamlSection section) {
    return section.required("of").map(node -> anchor(node, section)).orElseGet(this::referral);
  }

  /** Parses the future event under {@code before}. A step here means its planned date. */
  DeadlineAnchor before(YamlSection section) {
    return section
        .requiredText("before")
        .map(text -> steps.has(text.text()) ? planned(text) : anchor(text))
        .orElseGet(this::referral);
  }

  /** Returns the referral anchor, which is also the fallback after a parse error. */
  DeadlineAnchor referral() {
    return new DeadlineAnchor.Referral(steps.referral());
  }

  private DeadlineAnchor anchor(YamlNode node, YamlSection section) {
    return node instanceof YamlNode.Keys
        ? YamlSection.read(node, context.frameworkErrors(), this::several)
        : section.text(node).map(this::anchor).orElseGet(this::referral);
  }

  private DeadlineAnchor several(YamlSection section) {
    boolean first = section.has("first of");
    String key = first ? "first of" : "last of";
    List<DeadlineAnchor> events = new ArrayList<>();
    if (section.required(key).isPresent()) {
      section.items(key).forEach(item -> events.add(anchor(item, section)));
      if (events.isEmpty()) {
        section.reportError(Kind.NO_PARTS, key);
      }
    }
    String name =
        events.stream()
            .map(DeadlineAnchor::name)
            .collect(Collectors.joining("; ", "the " + key + " these: ", ""));
    return first
        ? new DeadlineAnchor.FirstOf(events, name)
        : new DeadlineAnchor.LastOf(events, name);
  }

  /**
   * Parses {@code answer}: the date given to a question. A later check finds an unknown question.
   */
  DeadlineAnchor answered(YamlSection section) {
    String question = section.text("answer");
    return new DeadlineAnchor.AnsweredDate(
        question, "the date given for “" + steps.questionName(question) + "”");
  }

  /** Parses the event that a text names. */
  DeadlineAnchor named(YamlNode.Text of) {
    return anchor(of);
  }

  private DeadlineAnchor anchor(YamlNode.Text of) {
    // A word processor may have changed the hyphens of the ids in a phrase.
    String text = of.text().replaceAll("\\p{Pd}", "-");
    if (text.equals(REFERRAL)) {
      return referral();
    }
    if (text.equals(REQUEST)) {
      return new DeadlineAnchor.Request(ownStep, "the agency was asked");
    }
    if (text.equals(DELAY)) {
      return new DeadlineAnchor.DelayStart("the delay began");
    }
    if (text.startsWith(PLANNED)) {
      return planned(new YamlNode.Text(of.location(), text.substring(PLANNED.length())));
    }
    Matcher meeting = MEETING.matcher(text);
    return meeting.matches() ? meeting(of, meeting) : event(of);
  }

  /** Returns whether the text is a "next meeting" phrase. */
  static boolean isMeeting(String text) {
    return MEETING.matcher(text).matches();
  }

  private DeadlineAnchor planned(YamlNode.Text step) {
    String id = steps.check(step);
    return new DeadlineAnchor.StepPlanned(
        id, "the planned date of “" + steps.displayName(id) + "”");
  }

  private DeadlineAnchor meeting(YamlNode.Text of, Matcher meeting) {
    String body =
        context.names().check(SymbolKind.BODY, new YamlNode.Text(of.location(), meeting.group(2)));
    DeadlineAnchor after =
        Optional.ofNullable(meeting.group(3))
            .map(id -> anchor(new YamlNode.Text(of.location(), id)))
            .orElseGet(this::referral);
    boolean anyOfIts = !meeting.group(1).equals("of");
    String name =
        (anyOfIts ? "the first scheduled meeting of the " : "the first meeting of the ")
            + context.names().displayName(SymbolKind.BODY, body)
            + " after "
            + after.name();
    return new DeadlineAnchor.NextMeeting(body, after, name, anyOfIts);
  }

  private DeadlineAnchor event(YamlNode.Text of) {
    String id = of.text();
    boolean fact = context.names().has(SymbolKind.FACT, id);
    if (fact && steps.has(id)) {
      context.report(of.location(), Kind.NAME_TWICE, id, "a fact", "a step");
    } else if (!fact && !steps.has(id)) {
      List<String> all = new ArrayList<>(steps.ids());
      all.addAll(context.factIds());
      all.add(REFERRAL);
      all.add(REQUEST);
      context.names().reportUnresolved("date fact or step", of, Set.copyOf(all));
    }
    return fact
        ? new DeadlineAnchor.FactDate(id, context.event(id))
        : new DeadlineAnchor.StepMet(id, steps.event(id));
  }
}
