package org.candour.config.builder;

import java.util.List;
import org.candour.config.form.FormField;

/**
 * A part of a builder form. Its title may be empty.
 *
 * @param rows the entries of a list, which are shown above the other controls
 * @param addAnother the label of the button that adds empty rows; empty if there is none
 * @param folded whether it is hidden behind its title until that is selected
 */
public record InputGroup(
    String id,
    String title,
    String hint,
    List<Row> rows,
    String addAnother,
    List<FormField> inputs,
    boolean folded) {

  InputGroup(
      String id,
      String title,
      String hint,
      List<Row> rows,
      String addAnother,
      List<FormField> inputs) {
    this(id, title, hint, rows, addAnother, inputs, false);
  }

  /**
   * One entry of a list.
   *
   * @param moveKey identifies it to the buttons that move it; empty if it cannot be moved
   * @param settingsPath the document path of its other settings; empty if it has none
   * @param note what it does as last saved; may be empty
   */
  public record Row(
      String title, List<FormField> inputs, String moveKey, String settingsPath, String note) {
    Row(String title, List<FormField> inputs, String moveKey, String settingsPath) {
      this(title, inputs, moveKey, settingsPath, "");
    }
  }

  static InputGroup folded(String id, String title, String hint, List<FormField> inputs) {
    return new InputGroup(id, title, hint, List.of(), "", inputs, true);
  }

  static InputGroup of(String id, String title, List<FormField> inputs) {
    return new InputGroup(id, title, "", List.of(), "", inputs);
  }
}
