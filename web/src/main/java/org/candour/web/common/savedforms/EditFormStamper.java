package org.candour.web.common.savedforms;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds its {@link FormBaseline} to each form of a page that edits stored values. */
public final class EditFormStamper {
  /** The request attribute that holds the baseline with which a submitted form is shown again. */
  static final String CURRENT = EditFormStamper.class.getName();

  private EditFormStamper() {}

  /**
   * Stamps a page.
   *
   * @param done whether the page confirms a change, and so shows stored values again
   */
  public static String stamp(String page, boolean done, HttpServletRequest request) {
    return stamp(
        page,
        request.getRequestURI(),
        done || !page.contains("data-edits")
            ? Optional.empty()
            : FormBodyFilter.postedForm(request).map(RawPostedForm::fields),
        done
            ? Optional.empty()
            : Optional.ofNullable((FormBaseline) request.getAttribute(CURRENT)));
  }

  /** A form that shows what was just typed must not take that for the stored values. */
  static String stamp(
      String page,
      String path,
      Optional<Map<String, List<String>>> posted,
      Optional<FormBaseline> current) {
    StringBuilder stamped = new StringBuilder();
    int copied = 0;
    for (EditForm form : EditForm.in(page)) {
      Optional<FormBaseline> known = current.filter(baseline -> form.is(path, baseline));
      boolean showsInput =
          form.postsTo(path)
              && posted
                  .filter(
                      fields ->
                          form.identity().entrySet().stream()
                              .allMatch(
                                  field ->
                                      fields
                                          .getOrDefault(field.getKey(), List.of())
                                          .contains(field.getValue())))
                  .isPresent();
      if (!form.hasBaseline() && (known.isPresent() || !showsInput)) {
        stamped
            .append(page, copied, form.contentStart())
            .append("<input type=\"hidden\" name=\"" + FormBaseline.FIELD + "\" value=\"")
            .append(known.orElseGet(form::baseline).serialise())
            .append("\">");
        copied = form.contentStart();
      }
    }
    return copied == 0 ? page : stamped.append(page, copied, page.length()).toString();
  }
}
