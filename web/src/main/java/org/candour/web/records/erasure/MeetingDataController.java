package org.candour.web.records.erasure;

import jakarta.ws.rs.Path;
import org.candour.application.records.erasure.ErasureScope;

/** Erases stored data of a meeting. For the business unit only. */
@Path("p/{partnership}/meetings/{body}/{meeting}/erasure")
public class MeetingDataController extends AbstractStoredDataController {

  @Override
  ErasureScope scope() {
    return new ErasureScope.Meeting(body, meeting);
  }
}
