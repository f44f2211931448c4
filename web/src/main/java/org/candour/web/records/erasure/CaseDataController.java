package org.candour.web.records.erasure;

import jakarta.ws.rs.Path;
import org.candour.application.records.erasure.ErasureScope;

/** Erases stored data of a case. For the business unit only. */
@Path("p/{partnership}/cases/{reference}/erasure")
public class CaseDataController extends AbstractStoredDataController {

  @Override
  ErasureScope scope() {
    return new ErasureScope.Case(reference);
  }
}
