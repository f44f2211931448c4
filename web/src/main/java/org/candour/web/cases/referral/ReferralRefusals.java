package org.candour.web.cases.referral;

import java.util.List;
import java.util.stream.Stream;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * Keeps the reasons why an upload or a referral was refused in its draft until the next save, so
 * that they survive the redirect.
 */
final class ReferralRefusals {
  private static final String PREFIX = "refusal-";

  private ReferralRefusals() {}

  static FormData without(FormData data) {
    return ReferralEdits.without(data, name -> name.startsWith(PREFIX));
  }

  static FormData with(FormData data, List<FieldError> errors) {
    FormData all = without(data);
    for (int index = 0; index < errors.size(); index++) {
      FieldError error = errors.get(index);
      String name = PREFIX + index;
      all =
          all.with(name, error.reason().message())
              .with(name + "-control", error.control())
              .with(name + "-remedy", error.reason().remedy())
              .with(name + "-rule", error.reason().rule())
              .with(name + "-cites", error.reason().cites())
              .with(name + "-overridable", Boolean.toString(error.overridable()));
    }
    return all;
  }

  static List<FieldError> in(FormData data) {
    return Stream.iterate(0, index -> index + 1)
        .map(index -> PREFIX + index)
        .takeWhile(data.fields()::containsKey)
        .map(
            name ->
                new FieldError(
                    data.text(name + "-control"),
                    new ReasonView(
                        data.text(name),
                        data.text(name + "-remedy"),
                        data.text(name + "-rule"),
                        data.text(name + "-cites"),
                        ""),
                    data.is(name + "-overridable", "true"),
                    ""))
        .toList();
  }
}
