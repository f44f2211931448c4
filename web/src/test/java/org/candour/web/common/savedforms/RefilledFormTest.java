package org.candour.web.common.savedforms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.candour.application.people.auth.SavedForm;
import org.candour.http.MultipartReader;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A form submitted after the session expired")
class RefilledFormTest {
  private static final String PAGE =
      """
      <form method="post" action="/sign-out"><input type="hidden" name="csrf" value="t"></form>
      <form method="post" action="/p/north/a">
      <input type="hidden" name="key" value="new"><input name="name" type="text" value="">
      <input name="day" value="1"><input name="day" value="1">
      <input type="radio" name="basis" value="act" checked><input type="radio" name="basis" value="report">
      <input type="checkbox" name="who" value="a" checked><input type="checkbox" name="who" value="b">
      <select name="agency"><option value="">Choose</option><option value="x" selected>X</option><option value="y">Y</option></select>
      <textarea class="c" name="text" rows="5">old</textarea></form>
      """;

  private static RefilledForm refilled(Map<String, List<String>> sent) {
    return RefilledForm.of(PAGE, "/p/north/a", FormRefillFixture.form("/p/north/a", sent));
  }

  @Nested
  @DisplayName("shows again on its page")
  class Shown {
    @Test
    void texts_as_they_were_written_whatever_they_contain() {
      String page =
          refilled(Map.of("name", List.of("\"><script>"), "text", List.of("$1 \\ </textarea>\nx")))
              .page();
      assertTrue(page.contains("value=\"&quot;&gt;&lt;script&gt;\""), page);
      assertTrue(page.contains(">\n$1 \\ &lt;/textarea&gt;\nx</textarea>"), page);
      assertFalse(page.contains("<script>"), page);
    }

    @Test
    void each_of_several_fields_of_one_name() {
      String page = refilled(Map.of("day", List.of("14", "15"))).page();
      assertTrue(
          page.contains("<input name=\"day\" value=\"14\"><input name=\"day\" value=\"15\">"),
          page);
    }

    @Test
    void choices_that_were_made_and_none_that_was_not() {
      String page =
          refilled(Map.of("basis", List.of("report"), "who", List.of("b"), "agency", List.of("y")))
              .page();
      assertTrue(page.contains("value=\"report\" checked=\"\""), page);
      assertFalse(page.contains("value=\"act\" checked"), page);
      assertTrue(page.contains("value=\"b\" checked=\"\""), page);
      assertFalse(page.contains("value=\"a\" checked"), page);
      assertTrue(page.contains("<option value=\"y\" selected=\"\">"), page);
      assertFalse(page.contains("value=\"x\" selected"), page);
    }

    @Test
    void but_no_hidden_fields() {
      String page = refilled(Map.of("key", List.of("old"), "csrf", List.of("old"))).page();
      assertTrue(page.contains("name=\"key\" value=\"new\""), page);
      assertTrue(page.contains("name=\"csrf\" value=\"t\""), page);
    }

    @Test
    void and_identifies_the_saved_form_when_resubmitted() {
      assertTrue(refilled(Map.of()).page().contains("action=\"/p/north/a?kept=an-id\""));
      assertTrue(refilled(Map.of()).page().contains("action=\"/sign-out\""));
    }
  }

  @Test
  void leaves_the_texts_that_have_no_field_any_more() {
    RefilledForm form =
        refilled(
            Map.of("gone", List.of("some words"), "code", List.of("x1"), "name", List.of("A b")));
    assertEquals(List.of("some words"), form.left());
    assertTrue(form.placed());
    assertFalse(
        RefilledForm.of(
                PAGE,
                "/p/north/a",
                FormRefillFixture.form("/p/north/b", Map.of("name", List.of("A b"))))
            .placed());
  }

  @Test
  void is_restored_into_a_form_without_an_action_only_on_its_own_page() {
    String page = "<form method=\"post\"><input name=\"name\"></form>";
    SavedForm saved = FormRefillFixture.form("/p/north/a", Map.of("name", List.of("A b")));
    assertTrue(RefilledForm.of(page, "/p/north/a", saved).placed());
    assertEquals(page, RefilledForm.of(page, "/p/north/b", saved).page());
  }

  @Nested
  @DisplayName("is read")
  class Read {
    private static RawPostedForm read(String body) throws IOException {
      return RawPostedForm.read(
              new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8)), 100)
          .orElseThrow();
    }

    @Test
    void field_by_field_without_internal_fields() throws IOException {
      RawPostedForm form =
          read("csrf=t&page-title=A+page&a=1&a=2&b=%E2%80%9Cx%E2%80%9D+%26&empty=");
      assertEquals("t", form.token());
      assertEquals("A page", form.title());
      assertEquals(
          Map.of("a", List.of("1", "2"), "b", List.of("“x” &"), "empty", List.of("")),
          form.fields());
    }

    /** Builds a multipart body as a browser sends it. */
    private static MultipartReader withFile(String token, String name) throws IOException {
      String body =
          "--x\r\nContent-Disposition: form-data; name=\"csrf\"\r\n\r\n"
              + token
              + "\r\n--x\r\nContent-Disposition: form-data; name=\"to\"\r\n\r\nreview-1"
              + "\r\n--x\r\nContent-Disposition: form-data; name=\"files\"; filename=\""
              + name
              + "\"\r\n\r\nSome words of it.\r\n--x--\r\n";
      return new MultipartReader(
          new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8)), "x");
    }

    @Test
    void with_its_files_by_their_names_alone_so_that_they_are_chosen_again() throws IOException {
      RawPostedForm form =
          RawPostedForm.read(withFile("t", "Zoë’s notes.pdf"), "t"::equals).orElseThrow();
      assertEquals(List.of("review-1"), form.fields().get("to"));
      assertEquals(List.of("Zoë’s notes.pdf"), form.fileNames());
      assertEquals(List.of(), FormInputRestorer.freeTexts(form.fields()));
      assertEquals(
          List.of(), RawPostedForm.read(withFile("t", ""), "t"::equals).orElseThrow().fileNames());
      assertTrue(RawPostedForm.read(withFile("theirs", "a.pdf"), "t"::equals).isEmpty());
    }

    @Test
    void with_files_only_if_its_fields_are_within_the_limits_of_our_pages() throws IOException {
      String field = "--x\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\n";
      String body = (field + "x".repeat(4_000) + "\r\n").repeat(70) + "--x--\r\n";
      InputStream sent = new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8));
      assertTrue(RawPostedForm.read(new MultipartReader(sent, "x"), token -> true).isEmpty());
    }

    @Test
    void only_up_to_a_length_and_only_when_it_is_a_form() throws IOException {
      for (String body : List.of("a=" + "x".repeat(99), "a=%zz")) {
        assertTrue(
            RawPostedForm.read(new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8)), 100)
                .isEmpty());
      }
    }
  }
}
