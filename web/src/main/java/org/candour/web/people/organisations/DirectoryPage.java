package org.candour.web.people.organisations;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.candour.application.common.request.Caller;
import org.candour.application.people.organisations.DirectoryView;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.domain.body.Organisation;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.engine.text.NameComparator;
import org.candour.web.common.Link;

/**
 * View model of the directory.
 *
 * @param addUrl the URL for adding an organisation; empty if the user may not
 * @param search the text that the list is filtered by
 */
public record DirectoryPage(
    List<Link> tabs,
    String url,
    String addUrl,
    String importUrl,
    String search,
    int total,
    List<Group> groups) {

  /** The organisations under one agency, or the archived ones. */
  public record Group(String name, List<Row> rows) {}

  /**
   * One organisation.
   *
   * @param contacts each contact with their telephone number
   */
  public record Row(
      String name, String href, List<String> contacts, String mailbox, String telephone) {}

  static DirectoryPage of(DirectoryView view, List<Link> tabs, String search) {
    Caller caller = view.caller();
    Map<String, List<Row>> current = new TreeMap<>(NameComparator.UK);
    List<Row> archived = new ArrayList<>();
    for (Organisation organisation : view.organisations()) {
      Row row = row(view, organisation);
      if (matches(row, search)) {
        String agency =
            Organisation.groupName(caller.framework().register(), organisation.agency());
        (organisation.archived()
                ? archived
                : current.computeIfAbsent(agency, name -> new ArrayList<>()))
            .add(row);
      }
    }
    List<Group> groups = new ArrayList<>();
    current.forEach((agency, rows) -> groups.add(new Group(agency, rows)));
    if (!archived.isEmpty()) {
      groups.add(new Group("Archived", archived));
    }
    String url = OrganisationsController.url(caller);
    return new DirectoryPage(
        tabs,
        url,
        view.canManage() ? url + "/add" : "",
        url + "/import",
        search,
        view.organisations().size(),
        groups);
  }

  private static boolean matches(Row row, String search) {
    return SearchNormaliser.matchesPrefixes(row.name(), SearchNormaliser.terms(search))
        || search.isEmpty();
  }

  private static Row row(DirectoryView view, Organisation organisation) {
    return new Row(
        organisation.displayName(),
        OrganisationsController.url(view.caller(), organisation.id()),
        view.contactsOf(organisation.id()).stream().map(OrganisationContact::label).toList(),
        organisation.mailbox().orElse(""),
        organisation.telephone().orElse(""));
  }
}
