package org.candour.application.work.business;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.meetings.MinutesStatus;

/** Lists the partnership's work that is not about a person, by the group that has it. */
public record OpenBusinessService(QueryRunner queries) {
  /** The types of business that the user can start for one group. */
  public record Startable(BusinessGroup group, List<ReviewType> types) {}

  public Optional<OpenBusiness> open(TenantUser user) {
    return queries.read(
        user,
        request -> {
          BusinessOwners owners = BusinessOwners.of(request);
          return new OpenBusiness(
              request.caller(),
              request.now(),
              new OpenWorkQuery(request, owners).groups(),
              !startableTypes(request, owners).isEmpty(),
              PublicPageService.isOn(request.partnership(), request.tx()));
        });
  }

  /** Returns what the user can start, by group. */
  public List<Startable> startable(TenantUser user) {
    return queries
        .read(
            user,
            request -> {
              BusinessOwners owners = BusinessOwners.of(request);
              List<ReviewType> types = startableTypes(request, owners);
              return Stream.concat(owners.bodies(), types.stream().map(owners::of))
                  .distinct()
                  .map(
                      group ->
                          new Startable(
                              group,
                              types.stream()
                                  .filter(type -> owners.of(type).equals(group))
                                  .toList()))
                  .filter(startable -> !startable.types().isEmpty())
                  .toList();
            })
        .orElse(List.of());
  }

  /** An audit or course is offered as a case only if the policy has no such matter. */
  private static List<ReviewType> startableTypes(RequestContext request, BusinessOwners owners) {
    if (request.caller().closed()) {
      return List.of();
    }
    List<ReviewType> matters =
        owners.framework().matterTypes().stream()
            .filter(type -> MatterService.canOpen(request, type))
            .toList();
    Stream<ReviewType> cases =
        owners.framework().assuranceTypes().stream()
            .filter(
                type ->
                    request.caller().inBusinessUnit()
                        || type.referral().by().isEmpty()
                        || type.referral().by().stream()
                            .anyMatch(party -> owners.holds(party, request.person())));
    return Stream.concat(matters.stream(), cases).toList();
  }

  /** Returns a group's records; empty if there is no such group. */
  public Optional<GroupRecords> records(TenantUser user, String group) {
    return queries.find(
        user,
        request -> {
          BusinessOwners owners = BusinessOwners.of(request);
          return new OpenWorkQuery(request, owners)
              .groups().stream()
                  .filter(work -> work.group().id().equals(group))
                  .findFirst()
                  .map(work -> records(request, owners, work));
        });
  }

  private static GroupRecords records(
      RequestContext request, BusinessOwners owners, GroupWork work) {
    BusinessGroup group = work.group();
    return new GroupRecords(
        request.caller(),
        request.now(),
        work,
        MatterService.registers(request).stream()
            .filter(register -> register.total() > 0 && owners.of(register.type()).equals(group))
            .toList(),
        work.canOpenMeetings() ? withMinutes(request, group.id()) : List.of(),
        new OpenWorkQuery(request, owners).dutiesOf(group),
        owners.framework().matterTypes().stream()
            .filter(type -> owners.of(type).equals(group))
            .toList());
  }

  private static List<MeetingRow> withMinutes(RequestContext request, String body) {
    List<JournalEntry> journal =
        request.data().withoutPersonalValues(JournalSubject.ofBody(body), Ids.ofBody(body));
    return request.tx().meetings().upcoming(request.partnership(), Instant.EPOCH).stream()
        .filter(
            meeting ->
                meeting.body().equals(body)
                    && !MinutesStatus.in(meeting.meeting(), journal).confirmed().isEmpty())
        .sorted(Comparator.comparing(MeetingRow::startsAt).reversed())
        .toList();
  }
}
