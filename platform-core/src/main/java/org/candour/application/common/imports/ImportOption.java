package org.candour.application.common.imports;

/** Something that the user can select: a checkbox in the preview, or a value for a column. */
public record ImportOption(String id, String label) {
  /** Offered by every import of a file that has hidden rows. */
  public static final ImportOption HIDDEN_ROWS =
      new ImportOption("hidden-rows", "Import hidden and filtered rows too");

  /** The answer without which a file that has {@link LeaverSigns} gives no one access. */
  public static final ImportOption NO_LEAVERS =
      new ImportOption("no-leavers", "Everyone to be imported is current");

  boolean isNamed(String text) {
    String name = ImportColumn.normaliseValue(text);
    return name.equals(ImportColumn.normaliseValue(label))
        || name.equals(ImportColumn.normaliseValue(id));
  }
}
