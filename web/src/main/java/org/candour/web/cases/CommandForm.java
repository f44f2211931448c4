package org.candour.web.cases;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;

/** Creates the fields of short forms. */
public final class CommandForm {
  private CommandForm() {}

  /** Creates a field. An empty hint is omitted. */
  public static Field field(String id, String label, String hint, FieldKind kind) {
    return new Field(
        id, label, Optional.of(hint).filter(text -> !text.isEmpty()), kind, List.of(), true);
  }

  public static Field choice(String id, String label, List<Option> options) {
    return new Field(id, label, Optional.empty(), FieldKind.CHOICE, options, true);
  }
}
