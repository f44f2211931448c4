package org.candour.config.builder;

import java.util.List;
import org.candour.config.form.FormField;

/**
 * A headed part of a builder form.
 *
 * @param rows the entries of a list, which are shown above the other controls
 * @param addAnother the label of the button that adds empty rows; empty if there is none
 */
public record InputGroup(
    String id,
    String title,
    String hint,
    List<Row> rows,
    String addAnother,
    List<FormField> inputs) {

  /**
   * One entry of a list.
   *
   * @param moveKey identifies it to the buttons that move it; empty if it cannot be moved
   * @param settingsPath the document path of its other settings; empty if it has none
   */
  public record Row(String title, List<FormField> inputs, String moveKey, String settingsPath) {}

  static InputGroup of(String id, String title, List<FormField> inputs) {
    return new InputGroup(id, title, "", List.of(), "", inputs);
  }
}
