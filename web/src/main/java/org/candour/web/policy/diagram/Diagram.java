package org.candour.web.policy.diagram;

import java.util.List;
import java.util.stream.Stream;
import org.candour.web.common.Link;

/**
 * View model of a pathway. It is rendered as nested ordered lists, which the stylesheet draws as a
 * flow chart, so the diagram and its accessible form are the same markup.
 *
 * @param whenNeeded the steps outside the sequence
 * @param removed the names of the steps that a draft has removed
 */
public record Diagram(LaneView lane, List<Card> whenNeeded, List<String> removed) {

  /**
   * A sequence of rows.
   *
   * @param end the link that adds a step at the end; its URL is empty if there is none
   * @param ending what happens after the last row; empty if its branches say
   * @param back whether it ends by going back
   */
  public record LaneView(List<RowView> rows, Link end, String ending, boolean back) {}

  /**
   * Either parallel steps or the branches of a decision.
   *
   * @param insert the link that adds a step above; its URL is empty if there is none
   * @param caption names the decision, if its branches are not directly below it
   * @param columns whether the branches are simple enough to draw side by side
   */
  public record RowView(
      Link insert, List<Card> cards, String caption, List<BranchView> branches, boolean columns) {}

  /** One outcome and what follows it. */
  public record BranchView(String label, LaneView lane) {}

  /**
   * A step or the referral.
   *
   * @param type the type of step; empty for the referral
   * @param style the CSS modifier; may be empty
   * @param warning why it cannot be reached, or a setting has no effect; may be empty
   */
  public record Card(
      String id,
      String type,
      String name,
      String href,
      String style,
      List<Tag> tags,
      List<Fact> facts,
      List<String> notes,
      String warning) {
    Card with(Fact last) {
      List<Fact> all = Stream.concat(facts.stream(), Stream.of(last)).toList();
      return new Card(id, type, name, href, style, tags, all, notes, warning);
    }
  }

  /** A status tag. */
  public record Tag(String text, String colour) {}

  /**
   * A labelled setting.
   *
   * @param was its value before the draft; empty if it is unchanged
   */
  public record Fact(String label, String value, String was) {
    private static final int SHORT = 60;

    /** Returns whether it needs the full width of its card. */
    public boolean isLong() {
      return value.length() + was.length() > SHORT;
    }
  }
}
