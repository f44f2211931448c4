package org.candour.web.records.erasure;

import jakarta.ws.rs.Path;
import org.candour.application.records.erasure.ErasureScope;

/**
 * Erases stored data of the partnership outside its cases and meetings. For the business unit only.
 */
@Path("p/{partnership}/retention/erasure")
public class PartnershipDataController extends AbstractStoredDataController {
  @Override
  ErasureScope scope() {
    return new ErasureScope.Partnership();
  }
}
