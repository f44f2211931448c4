package org.candour.deploy.benchmark.growth;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.domain.time.LondonTime;

/** A partnership that holds one generated input and nothing else. */
final class Partnership {
  private static final int YEAR = 365;

  private final Host host;
  private final Words words;
  private final User unit;
  private final Map<String, User> posts = new HashMap<>();
  private int people;

  Partnership(Host host, long seed) {
    this.host = host;
    this.words = new Words(seed);
    this.unit = host.open();
  }

  Host host() {
    return host;
  }

  Words words() {
    return words;
  }

  /** Returns the first member of the business unit. */
  User unit() {
    return unit;
  }

  /** Returns the day that is this many days from today. */
  LocalDate day(int days) {
    return LondonTime.dayOf(host.now()).plusDays(days);
  }

  /** Returns the holder of a post, who is appointed when first needed. */
  User holder(String post, String agency) {
    return posts.computeIfAbsent(post, unused -> add(agency, post(post)));
  }

  User police() {
    return holder("detective-chief-inspector", "tvp");
  }

  User scrutineer() {
    return holder("safeguarding-scrutineer", "mkcc");
  }

  User addColleague() {
    return add("mkcc", post("mk-together-team"));
  }

  User addContact(String agency) {
    return add(agency, "'kind': 'agency'");
  }

  User addMember(String body, String seat, String agency) {
    return add(agency, seat(body, seat));
  }

  /** Gives a seat to someone who already holds a post. */
  void seat(User holder, String body, String seat, String agency) {
    appoint(holder.id(), agency, seat(body, seat));
  }

  /** Makes another partnership's scrutineer this one's too. */
  void shareScrutineer(User scrutineer) {
    name(scrutineer.id());
    appoint(scrutineer.id(), "mkcc", post("safeguarding-scrutineer"));
  }

  /** An organisation with one contact. Its name begins with {@code word}. */
  record Organisation(String id, String word, User contact) {}

  /** Adds the partnership's organisations, whose ids are given in order. */
  List<Organisation> addOrganisations(int count) {
    List<Organisation> added = new ArrayList<>();
    for (String word : words.unique(count)) {
      unit.post(
          "/organisations/entries",
          "{'do': 'add-organisation', 'agency': 'education', 'name': '%s Academy'}"
              .formatted(word));
      String id = "org-" + (added.size() + 1);
      added.add(new Organisation(id, word, addContact(id)));
    }
    return added;
  }

  private static String post(String post) {
    return "'kind': 'post', 'post': '" + post + "'";
  }

  private static String seat(String body, String seat) {
    return "'kind': 'seat', 'body': '%s', 'seat': '%s'".formatted(body, seat);
  }

  private User add(String agency, String role) {
    String person = unit.partnership() + "-" + ++people;
    name(person);
    appoint(person, agency, role);
    return host.signIn(unit.partnership(), person);
  }

  private void name(String person) {
    unit.post(
        "/people/entries",
        "{'do': 'name-person', 'person': '%s', 'name': '%s', 'address': '%s@example.org'}"
            .formatted(person, words.name(), person));
  }

  private void appoint(String person, String agency, String role) {
    unit.post(
        "/people/entries",
        "{'do': 'appoint', 'person': '%s', 'agency': '%s', 'from': '%s', %s}"
            .formatted(person, agency, day(-YEAR), role));
  }
}
