package org.candour.api.work.business;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.work.business.GroupWork;
import org.candour.application.work.business.OpenBusiness;
import org.candour.application.work.business.OpenBusinessService;
import org.candour.application.work.business.OpenItem;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;

/** The open work of every group, and what the caller can add. */
public record GroupsResponse(List<Group> groups, List<Startable> canAdd) implements JsonResponse {
  /** A body or role, with its most urgent item first. */
  public record Group(
      String id,
      String name,
      List<String> holders,
      Optional<Meeting> nextMeeting,
      Optional<LocalDate> meetBy,
      List<Item> items) {
    static Group of(GroupWork work) {
      return new Group(
          work.group().id(),
          work.group().name(),
          work.holders(),
          work.nextMeeting().map(Meeting::of),
          work.meetBy(),
          work.items().stream().map(Item::of).toList());
    }
  }

  /** One of a body's meetings. */
  public record Meeting(String id, EventTime startsAt) {
    static Meeting of(MeetingRow row) {
      return new Meeting(row.meeting(), row.starts());
    }
  }

  /** An open matter, a recurring task or an item passed to the group. */
  public record Item(
      Optional<String> reference,
      Optional<String> duty,
      Optional<String> item,
      String title,
      String detail,
      Optional<LocalDate> due,
      boolean overdue,
      Optional<LocalDate> toDecideOn) {
    static Item of(OpenItem item) {
      boolean recurring = item.kind() == OpenItem.Kind.RECURRING_TASK;
      boolean passed = item.kind() == OpenItem.Kind.PASSED_ITEM;
      return new Item(
          Optional.of(item.id()).filter(id -> !recurring && !passed),
          Optional.of(item.id()).filter(id -> recurring),
          Optional.of(item.id()).filter(id -> passed),
          item.title(),
          item.detail(),
          item.due().map(due -> LondonTime.lastDay(due.before())),
          item.isOverdue(),
          item.decidedOn());
    }
  }

  /** A type of business that the caller can start. */
  public record Startable(String group, String type, String name, boolean matter) {}

  static GroupsResponse of(OpenBusiness business, List<OpenBusinessService.Startable> startable) {
    return new GroupsResponse(
        business.groups().stream().map(Group::of).toList(),
        startable.stream()
            .flatMap(
                each ->
                    each.types().stream()
                        .map(
                            type ->
                                new Startable(
                                    each.group().id(), type.id(), type.name(), type.isMatter())))
            .toList());
  }
}
