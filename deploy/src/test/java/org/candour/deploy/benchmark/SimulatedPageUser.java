package org.candour.deploy.benchmark;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.candour.domain.tenancy.PartnershipId;
import org.jsoup.Jsoup;

/**
 * A signed-in user of the pages. Of twenty actions, four open the home page, five a case and one
 * each of nine other pages. The business unit changes a case's details in the other two; anyone
 * else opens a case.
 */
final class SimulatedPageUser {
  static final String SAVE = "save and show the case";

  private static final String MIX = "hhhhccccclwgmaoysnee";
  private static final Pattern CASE_LINK = Pattern.compile("/cases/([A-Z][A-Z0-9-]+)");
  private static final String NAME = "fact-subject-name";

  /**
   * One action. Its time includes any redirect, and any delay after it was due to start.
   *
   * @param refused whether a read got the page that says that the service is busy
   */
  record Sample(String action, long due, double millis, boolean refused, Optional<String> error) {}

  private final PageClient client;
  private final String base;
  private final List<String> editable;
  private final List<String> cases;
  private final Random random;

  /** The last name that the service acknowledged, by the path of its form. */
  private final Map<String, String> saved = new LinkedHashMap<>();

  /**
   * Creates a user.
   *
   * @param cases the cases to open; if empty, those that the user's home page links to
   * @param editable the cases to change; empty unless the user is in the business unit
   */
  SimulatedPageUser(
      PageClient client,
      PartnershipId partnership,
      List<String> cases,
      List<String> editable,
      long seed) {
    this.client = client;
    this.base = "/p/" + partnership.value();
    this.cases = new ArrayList<>(cases);
    this.editable = editable;
    this.random = new Random(seed);
  }

  /** Performs the next action, which was due at this {@link System#nanoTime}. */
  List<Sample> act(long due) {
    List<Sample> samples = new ArrayList<>();
    char action = cases.isEmpty() ? 'h' : MIX.charAt(random.nextInt(MIX.length()));
    if (action == 'e' && !editable.isEmpty()) {
      edit(due, samples);
    } else {
      open(action, due, samples);
    }
    return samples;
  }

  void forgetSaves() {
    saved.clear();
  }

  int saves() {
    return saved.size();
  }

  /** Returns the forms that no longer show what this user last saved in them. */
  List<String> lostSaves() throws IOException, InterruptedException {
    List<String> lost = new ArrayList<>();
    for (Map.Entry<String, String> save : saved.entrySet()) {
      if (!client.page(save.getKey()).contains(save.getValue())) {
        lost.add(save.getKey());
      }
    }
    return lost;
  }

  private void open(char action, long due, List<Sample> samples) {
    String aCase = cases.isEmpty() ? "" : "/cases/" + any(cases);
    Map.Entry<String, String> page =
        switch (action) {
          case 'h' -> Map.entry("home page", "/work");
          case 'l' -> Map.entry("case list", "/cases");
          case 'w' -> Map.entry("everyone's tasks", "/work?whose=all");
          case 'g' ->
              editable.isEmpty()
                  ? Map.entry("home page", "/work")
                  : Map.entry("waiting for others", "/waiting");
          case 'm' -> Map.entry("meetings", "/meetings");
          case 'a' -> Map.entry("actions", "/actions");
          case 'o' ->
              editable.isEmpty()
                  ? Map.entry("meetings", "/meetings")
                  : Map.entry("overview", "/overview");
          case 'y' -> Map.entry("case history", aCase + "/history");
          case 'n' -> Map.entry("case log", aCase + "/log");
          case 's' -> Map.entry("case steps", aCase + "/steps");
          default -> Map.entry("case page", aCase);
        };
    Optional<String> html =
        time(page.getKey(), due, samples, () -> client.follow(base + page.getValue()));
    if (cases.isEmpty()) {
      html.ifPresent(
          home ->
              CASE_LINK
                  .matcher(home)
                  .results()
                  .map(link -> link.group(1))
                  .distinct()
                  .forEach(cases::add));
    }
  }

  private void edit(long due, List<Sample> samples) {
    String path = base + "/cases/" + any(editable) + "/facts";
    time("case details form", due, samples, () -> client.follow(path))
        .map(this::changedForm)
        .ifPresent(fields -> time(SAVE, System.nanoTime(), samples, () -> save(path, fields)));
  }

  private String save(String path, Map<String, String> fields)
      throws IOException, InterruptedException {
    String next = client.send(path, fields);
    saved.put(path, fields.get(NAME));
    try {
      return client.follow(next);
    } catch (PageClient.BusyException refused) {
      throw new IllegalStateException("The page after a save was refused: " + next, refused);
    }
  }

  private Map<String, String> changedForm(String html) {
    Map<String, String> fields = new LinkedHashMap<>();
    Jsoup.parse(html)
        .select("form.cd-form")
        .forms()
        .get(0)
        .formData()
        .forEach(field -> fields.put(field.key(), field.value()));
    fields.remove("csrf");
    fields.put(NAME, "Person " + System.nanoTime());
    return fields;
  }

  private String any(List<String> references) {
    return references.get(random.nextInt(references.size()));
  }

  private static Optional<String> time(
      String action, long due, List<Sample> samples, Callable<String> request) {
    Optional<String> html = Optional.empty();
    Optional<String> error = Optional.empty();
    boolean refused = false;
    try {
      html = Optional.of(request.call());
    } catch (PageClient.BusyException e) {
      refused = true;
    } catch (Exception e) {
      error = Optional.of(e.toString().lines().findFirst().orElseThrow());
    }
    samples.add(new Sample(action, due, (System.nanoTime() - due) / 1e6, refused, error));
    return html;
  }
}
