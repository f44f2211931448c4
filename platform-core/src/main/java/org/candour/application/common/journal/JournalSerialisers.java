package org.candour.application.common.journal;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;

/**
 * Custom Jackson serialisation: a time is written as text and a personal value as its commitment.
 */
final class JournalSerialisers {
  private JournalSerialisers() {}

  static SimpleModule module() {
    SimpleModule module = new SimpleModule("journal");
    module.addSerializer(EventTime.class, new WriteWhen());
    module.addDeserializer(EventTime.class, new ReadWhen());
    module.addDeserializer(Value.Personal.class, new ReadPersonal());
    module.addDeserializer(Instant.class, new ReadInstant());
    module.addDeserializer(String.class, new ReadSharedString());
    module.addDeserializer(PersonId.class, new ReadPersonId());
    return module;
  }

  /** Every journal repeats the same ids, whose copies would fill much of the caches' memory. */
  private static final class ReadSharedString extends StringDeserializer {
    private static final long serialVersionUID = 1;
    private static final int LONGEST_ID = 48;

    @Override
    public String deserialize(JsonParser from, DeserializationContext context) throws IOException {
      String text = super.deserialize(from, context);
      return text.length() > LONGEST_ID ? text : text.intern();
    }
  }

  private static final class ReadPersonId extends JsonDeserializer<PersonId> {
    private final ReadSharedString ids = new ReadSharedString();

    @Override
    public PersonId deserialize(JsonParser from, DeserializationContext context)
        throws IOException {
      return new PersonId(ids.deserialize(from, context));
    }
  }

  private static final class WriteWhen extends JsonSerializer<EventTime> {
    @Override
    public void serialize(EventTime when, JsonGenerator to, SerializerProvider provider)
        throws IOException {
      to.writeString(when.dayOnly() ? when.day().toString() : when.start().toString());
    }
  }

  private static final class ReadWhen extends JsonDeserializer<EventTime> {
    @Override
    public EventTime deserialize(JsonParser from, DeserializationContext context)
        throws IOException {
      String text = from.getText();
      return text.indexOf('T') < 0
          ? new OnDate(LocalDate.parse(text))
          : new AtInstant(InstantParser.parse(text));
    }
  }

  private static final class ReadInstant extends JsonDeserializer<Instant> {
    @Override
    public Instant deserialize(JsonParser from, DeserializationContext context) throws IOException {
      try {
        return InstantParser.parse(from.getText());
      } catch (DateTimeException invalid) {
        throw JsonMappingException.from(from, "not an instant", invalid);
      }
    }
  }

  private static final class ReadPersonal extends JsonDeserializer<Value.Personal> {
    @Override
    public Value.Personal deserialize(JsonParser from, DeserializationContext context)
        throws IOException {
      JsonNode tree = from.readValueAsTree();
      return new Value.Personal(
          tree.path("id").asText(), tree.path("commitment").asText(), new Value.Erased());
    }
  }
}
