package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.config.tree.PolicyNode;

/**
 * An option in a policy form.
 *
 * @param value the value written to the document
 * @param group the option group, such as "Posts"; empty if the options are ungrouped
 */
public record PolicyFormOption(String value, String label, String group) {

  public static final List<PolicyFormOption> YES_OR_NO =
      List.copyOf(listOf("yes", "Yes", "no", "No"));

  /** Creates options from alternating values and labels. More can be added to the list. */
  public static List<PolicyFormOption> listOf(String... valuesAndLabels) {
    List<PolicyFormOption> options = new ArrayList<>();
    for (int i = 0; i < valuesAndLabels.length; i += 2) {
      options.add(new PolicyFormOption(valuesAndLabels[i], valuesAndLabels[i + 1], ""));
    }
    return options;
  }

  public static List<PolicyFormOption> withFirst(
      String value, String label, List<PolicyFormOption> others) {
    return Stream.concat(listOf(value, label).stream(), others.stream()).toList();
  }

  /** Offers a member of a collection by its name. */
  static PolicyFormOption of(PolicyNode member) {
    return new PolicyFormOption(member.key(), SectionNames.label(member), "");
  }
}
