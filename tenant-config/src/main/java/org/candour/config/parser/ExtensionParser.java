package org.candour.config.parser;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.TimeLimit.Extension;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.Limit;
import org.candour.domain.time.TimeWindow;

/**
 * Parses who sets or may extend a deadline, and by how much in total. "none" states explicitly that
 * it cannot be extended, which is also the default.
 */
final class ExtensionParser {
  private final FrameworkParseContext context;
  private final TimeAmountParser amounts;

  ExtensionParser(FrameworkParseContext context) {
    this.context = context;
    this.amounts = new TimeAmountParser(context);
  }

  Optional<Extension> extension(YamlSection limit, Rule rule) {
    if (limit.has("day set by")) {
      return Optional.of(new Extension(rule, new OwnerParser(context).all(limit, "day set by")));
    }
    Optional<YamlNode> node = limit.node("extension");
    if (node.isEmpty()
        || (node.get() instanceof YamlNode.Text text && text.text().equals("none"))) {
      return Optional.empty();
    }
    if (!(node.get() instanceof YamlNode.Items items)) {
      return Optional.of(parseLevel(node.get(), limit));
    }
    List<Extension> turns = items.items().stream().map(item -> parseLevel(item, limit)).toList();
    if (turns.isEmpty()) {
      limit.reportError(Kind.NO_PARTS, "extension");
    }
    checkAscending(turns, items);
    return chain(turns);
  }

  private Extension parseLevel(YamlNode node, YamlSection limit) {
    return YamlSection.read(node, context.frameworkErrors(), section -> parseLevel(section, limit));
  }

  private Extension parseLevel(YamlSection section, YamlSection limit) {
    Rule rule = context.rules().of(section);
    Optional<Limit> upTo = section.optionalText("up to").map(amounts::amount);
    section.required("by");
    if (upTo.isPresent() && limit.peek("set by case")) {
      section.reportError(Kind.NOT_TOGETHER, "up to", "set by case");
    }
    return new Extension(
        rule,
        new OwnerParser(context).all(section, "by"),
        upTo,
        Optional.empty(),
        section
            .optionalText("times")
            .map(text -> KeywordSet.TIMES.of(Optional.of(text), context.frameworkErrors())));
  }

  /**
   * Checks that each level can grant more than the previous one. A level that follows an unlimited
   * one is never needed.
   */
  private void checkAscending(List<Extension> turns, YamlNode.Items items) {
    for (int i = 1; i < turns.size(); i++) {
      Extension turn = turns.get(i);
      boolean usedUp = turns.get(i - 1).times().isPresent();
      if (!usedUp && !grantsMore(turns.get(i - 1).upTo(), turn.upTo())) {
        context.report(items.items().get(i).location(), Kind.NEVER_NEEDED, turn.authorityNames());
      }
    }
  }

  private static boolean grantsMore(Optional<Limit> before, Optional<Limit> now) {
    if (before.isEmpty() || now.isEmpty()) {
      return before.isPresent();
    }
    try {
      return !before.get().equals(now.get())
          && !new TimeWindow(before.get(), now.get()).displayText().isEmpty();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static Optional<Extension> chain(List<Extension> turns) {
    List<Extension> left = new ArrayList<>(turns);
    Optional<Extension> beyond = Optional.empty();
    while (!left.isEmpty()) {
      Extension last = left.remove(left.size() - 1);
      beyond =
          Optional.of(new Extension(last.rule(), last.by(), last.upTo(), beyond, last.times()));
    }
    return beyond;
  }
}
