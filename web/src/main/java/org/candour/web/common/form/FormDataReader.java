package org.candour.web.common.form;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Form;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyReader;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.Providers;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.PageClock;

/** Lets a controller's method take the posted form as a {@link FormData}. */
@Provider
@Consumes(MediaType.APPLICATION_FORM_URLENCODED)
public class FormDataReader implements MessageBodyReader<FormData> {
  @Context
  @SuppressWarnings("NullAway.Init")
  Providers providers;

  @Inject PageClock clock;

  @Override
  public boolean isReadable(
      Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
    return type == FormData.class;
  }

  @Override
  public FormData readFrom(
      Class<FormData> type,
      Type generic,
      Annotation[] annotations,
      MediaType media,
      MultivaluedMap<String, String> headers,
      InputStream body)
      throws IOException {
    MessageBodyReader<Form> standard =
        providers.getMessageBodyReader(Form.class, Form.class, annotations, media);
    FormData data =
        new FormData(
            standard.readFrom(Form.class, Form.class, annotations, media, headers, body).asMap());
    return CommandOptionFields.withBasis(data, LondonTime.dayOf(clock.instant()));
  }
}
