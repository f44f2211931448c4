package org.candour.deploy.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.deploy.launch.Http;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/**
 * A seeded random walk over the policy editor's links, forms and buttons. It prefers the kinds of
 * page and button that it has used least, so that a short walk still covers many.
 */
final class EditorWalk {
  /** Pages that end the draft or are downloads, and the dry run, which has tests of its own. */
  private static final Pattern LEAVES = Pattern.compile(".*/(aside|trial|text/file)([?#].*)?");

  private static final int SAVES_WITH_ERRORS = 4;

  /** The checks page runs every example, so it is opened after only some saves. */
  private static final int CHECKS_ONE_IN = 8;

  private final RawHttpUser user;
  private final WalkedDraft draft;
  private final String editor;
  private final Random random;
  private final RandomFormFiller filler;
  private final Map<String, Integer> used;
  private final Map<String, List<String>> links = new TreeMap<>();
  private final List<String> failures = new ArrayList<>();
  private int savesWithErrors;
  private int saves;

  /**
   * Creates a walk over one draft.
   *
   * @param used how often each kind of link and button has been used, shared between walks
   */
  EditorWalk(
      RawHttpUser user,
      String partnership,
      WalkedDraft draft,
      long seed,
      Map<String, Integer> used) {
    this.user = user;
    this.draft = draft;
    this.editor = "/p/" + partnership + "/policy/draft";
    this.random = new Random(seed);
    this.filler = new RandomFormFiller(random);
    this.used = used;
  }

  /** Takes about this many steps from the given page, and returns what went wrong. */
  List<String> walk(String start, int steps) {
    String url = start;
    for (int step = 0; step < steps; step++) {
      Document page = show(url, user.get(url), "GET " + url);
      while (step < steps && random.nextInt(5) > 0 && !buttons(page).isEmpty()) {
        step++;
        Optional<Document> again = press(leastUsed(buttons(page), EditorWalk::kind));
        if (again.isEmpty()) {
          break;
        }
        page = again.get();
      }
      url = nextUrl().orElse(start);
    }
    return failures;
  }

  /** Returns how many submissions changed the draft. */
  int saves() {
    return saves;
  }

  private Optional<String> nextUrl() {
    if (links.isEmpty()) {
      return Optional.empty();
    }
    String kind = leastUsed(List.copyOf(links.keySet()), Function.identity());
    List<String> urls = links.get(kind);
    String url = urls.remove(random.nextInt(urls.size()));
    if (urls.isEmpty()) {
      links.remove(kind);
    }
    return Optional.of(url);
  }

  private <T> T leastUsed(List<T> choices, Function<T, String> kind) {
    int fewest =
        choices.stream()
            .mapToInt(each -> used.getOrDefault(kind.apply(each), 0))
            .min()
            .orElseThrow();
    T chosen =
        filler.any(
            choices.stream()
                .filter(each -> used.getOrDefault(kind.apply(each), 0) <= fewest + 1)
                .toList());
    used.merge(kind.apply(chosen), 1, Integer::sum);
    return chosen;
  }

  /** Checks a response, follows its redirect and remembers its links. */
  private Document show(String url, RawHttpResponse response, String request) {
    if (response.status() >= 500 || response.status() == 0) {
      failures.add(response.status() + " from " + request);
    }
    Optional<String> next = response.header("Location").map(EditorWalk::local);
    if (next.isPresent()) {
      return show(next.get(), user.get(next.get()), "GET " + next.get() + " after " + request);
    }
    Document page = Jsoup.parse(response.body(), "http://service" + url);
    for (Element link : page.select("main a[href]")) {
      String target = local(link.absUrl("href"));
      if (isInEditor(target)) {
        List<String> urls = links.computeIfAbsent(kind(target), unused -> new ArrayList<>());
        if (!urls.contains(target)) {
          urls.add(target);
        }
      }
    }
    return page;
  }

  private boolean isInEditor(String url) {
    return url.startsWith(editor) && !LEAVES.matcher(url).matches();
  }

  private List<Element> buttons(Document page) {
    return page.select("main form button:not([type=button]), main form input[type=submit]").stream()
        .filter(button -> isInEditor(action(button)) && !action(button).endsWith("/proposal"))
        .toList();
  }

  /** Submits a form. Returns the page if it has more to press, such as a form with errors. */
  private Optional<Document> press(Element button) {
    Element form = Objects.requireNonNull(button.closest("form"));
    List<String> fields = filler.fill(form, Optional.of(button));
    String action = action(button);
    if (!form.attr("method").equalsIgnoreCase("post")) {
      String url = action.replaceFirst("[?].*", "") + "?" + Http.encode(fields);
      return Optional.of(show(url, user.get(url), "GET " + url));
    }
    String request = "POST " + action + " " + summary(fields);
    Document page =
        show(
            action,
            form.attr("enctype").startsWith("multipart")
                ? user.postParts(
                    action, RawHttpUser.parts(fields.toArray(String[]::new)) + "--x--\r\n")
                : user.postBody(action, Http.encode(fields)),
            request);
    if (!draft.wasSaved()) {
      return Optional.of(page);
    }
    saves++;
    checkSaved(request);
    return Optional.empty();
  }

  private void checkSaved(String request) {
    String url = editor + (random.nextInt(CHECKS_ONE_IN) == 0 ? "/checks" : "/chapters");
    RawHttpResponse page = user.get(url);
    show(url, page, "GET " + url + " after " + request);
    if (page.status() != 200 && page.status() != 303) {
      failures.add("The draft neither loads nor lists its problems after " + request);
    }
    if (!draft.undoRestores()) {
      failures.add("Undo did not restore the draft after " + request);
    }
    if (random.nextInt(3) > 0) {
      draft.redo();
    }
    savesWithErrors = draft.hasErrors() ? savesWithErrors + 1 : 0;
    if (savesWithErrors > random.nextInt(SAVES_WITH_ERRORS)) {
      draft.repair();
    }
  }

  private static String action(Element button) {
    Element form = Objects.requireNonNull(button.closest("form"));
    String url = button.hasAttr("formaction") ? button.absUrl("formaction") : form.absUrl("action");
    return local(url.isEmpty() ? form.baseUri() : url);
  }

  static String local(String url) {
    return url.replaceFirst("^https?://[^/]+", "").replaceFirst("#.*", "");
  }

  private static String kind(Element button) {
    return "press "
        + kind(action(button))
        + " "
        + button.attr("name").replaceAll("\\d+", "")
        + " "
        + button.ownText().replaceFirst("^(\\S+ \\S+).*", "$1");
  }

  /** Reduces a URL to its route and the keys that it edits, without the ids of what it edits. */
  private static String kind(String url) {
    String rest =
        url.replaceFirst("^/p/[^/]+/policy/draft", "").replace("%20", "_").replace("+", "_");
    Matcher section = Pattern.compile("(?:[?&]at=|/part/)([^&]*)").matcher(rest);
    String keys =
        section.find()
            ? section
                .group(1)
                .replaceAll("([^.]+)\\.[^.]+", "$1")
                .replaceAll("(%5B|~)\\d+(%5D)?", "")
            : "";
    return rest.replaceFirst("/part/[^?]*", "/part")
            .replaceAll("(/[^/?]+)/[^/?]+", "$1")
            .replaceAll("=[^&]*", "")
        + " "
        + keys;
  }

  private static String summary(List<String> fields) {
    List<String> filled = new ArrayList<>();
    for (int i = 0; i < fields.size(); i += 2) {
      String value = fields.get(i + 1);
      if (!value.isEmpty() && !fields.get(i).matches("csrf|key")) {
        filled.add(fields.get(i) + "=" + value.substring(0, Math.min(30, value.length())));
      }
    }
    return filled.toString();
  }
}
