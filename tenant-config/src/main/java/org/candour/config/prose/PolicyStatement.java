package org.candour.config.prose;

import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.rule.RuleDescription;

/**
 * One sentence about the policy.
 *
 * @param topic a short heading, such as "Who sits"
 * @param message the sentence, or the lead-in to its list
 * @param silent whether it states that the framework sets nothing
 * @param at the document path that it comes from, or where the missing setting would go
 */
public record PolicyStatement(
    String topic, String message, List<RuleDescription> parts, boolean silent, String at) {
  public PolicyStatement {
    parts = List.copyOf(parts);
  }

  /** Returns whether the two have the same content, ignoring their paths. */
  boolean hasSameWording(PolicyStatement other) {
    return topic.equals(other.topic) && message.equals(other.message) && parts.equals(other.parts);
  }

  /** Returns the lead-in followed by one line for each list item. */
  public Stream<String> lines() {
    return Stream.concat(Stream.of(message), parts.stream().map(RuleDescription::line));
  }

  /** Joins a lead-in and its list items into one line. */
  public static String joinLines(List<String> lines) {
    String list = String.join("; ", lines.subList(1, lines.size()));
    return list.isEmpty() ? lines.get(0) : lines.get(0) + " " + list;
  }
}
