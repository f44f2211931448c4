package org.candour.api.work.business;

import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.work.business.GroupRecords;
import org.candour.application.work.business.OpenItem;

/** All the records of one group that the caller can open. */
public record GroupRecordsResponse(
    GroupsResponse.Group group,
    List<String> registers,
    List<GroupsResponse.Meeting> minutes,
    List<String> duties)
    implements JsonResponse {
  static GroupRecordsResponse of(GroupRecords records) {
    return new GroupRecordsResponse(
        GroupsResponse.Group.of(records.work()),
        records.registers().stream().map(register -> register.type().id()).toList(),
        records.minutes().stream().map(GroupsResponse.Meeting::of).toList(),
        records.duties().stream().map(OpenItem::id).toList());
  }
}
