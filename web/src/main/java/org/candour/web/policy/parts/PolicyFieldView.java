package org.candour.web.policy.parts;

import java.util.List;
import org.candour.config.form.FormField;
import org.candour.config.form.PolicyFieldError;
import org.candour.web.common.form.FieldError;

/**
 * View model of a {@link FormField}: its options, divided between those shown and those folded
 * away. Its value and error are in the page's {@code $form}.
 *
 * @param groups the visible options, which include the selected ones
 * @param others the folded options
 */
public record PolicyFieldView(
    FormField field,
    List<GroupView> groups,
    List<GroupView> others,
    List<BranchView> branches,
    List<BranchView> otherBranches) {

  /** A group of options. The name is empty if it is the only group. */
  public record GroupView(String name, List<PickView> picks) {}

  /** One option. */
  public record PickView(String id, String value, String label, boolean picked) {}

  /** One variant, with its fields. */
  public record BranchView(PickView pick, List<PolicyFieldView> fields) {}

  public String name() {
    return field.name();
  }

  public String label() {
    return field.label();
  }

  public String widget() {
    return field.widget().name();
  }

  public List<String> units() {
    return FormField.UNITS;
  }

  /** Returns the HTML id of its first control. */
  public String id() {
    return id(field.name());
  }

  /** Converts a field name to an HTML id that can be used as a URL fragment. */
  static String id(String name) {
    return "f-" + name.replace('.', '-');
  }

  /** Returns an error at a field or, if the name is empty, in the summary alone. */
  public static FieldError error(String name, String message) {
    return FieldError.input(name.isEmpty() ? "" : id(name), message);
  }

  public static List<FieldError> errors(List<PolicyFieldError> errors) {
    return errors.stream().map(error -> error(error.name(), error.message())).toList();
  }
}
