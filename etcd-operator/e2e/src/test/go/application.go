// An application with etcd's Go client, a password, a lease and a watch. It writes the time five times a second, and prints each
// time that its watch reports. It replaces the lease or the watch only when the client tells it that they have ended.
//
//	application ENDPOINT USER PASSWORD KEY
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	etcd "go.etcd.io/etcd/client/v3"
)

const pause = 200 * time.Millisecond

func main() {
	client, err := etcd.New(etcd.Config{Endpoints: os.Args[1:2], Username: os.Args[2], Password: os.Args[3]})
	if err != nil {
		log.Fatal(err)
	}
	go watch(client, os.Args[4])
	for lease := etcd.NoLease; ; time.Sleep(pause) {
		if err := write(client, os.Args[4], &lease); err != nil {
			log.Print("not written: ", err)
		}
	}
}

func watch(client *etcd.Client, key string) {
	for ; ; time.Sleep(pause) {
		var cause error
		for response := range client.Watch(context.Background(), key) {
			cause = response.Err()
			for _, event := range response.Events {
				if event.Type == etcd.EventTypePut {
					fmt.Println(string(event.Kv.Value))
				}
			}
		}
		if cause == nil {
			log.Fatal("the watch has ended without an error")
		}
		log.Print("the watch has ended: ", cause)
	}
}

func write(client *etcd.Client, key string, lease *etcd.LeaseID) error {
	limited, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	if *lease == etcd.NoLease {
		granted, err := client.Grant(limited, 10)
		if err != nil {
			return err
		}
		renewals, err := client.KeepAlive(context.Background(), granted.ID)
		if err != nil {
			return err
		}
		go func() {
			for range renewals {
			}
		}()
		*lease = granted.ID
	}
	_, err := client.Put(limited, key, fmt.Sprint(time.Now().UnixMilli()), etcd.WithLease(*lease))
	if errors.Is(err, rpctypes.ErrLeaseNotFound) {
		*lease = etcd.NoLease
	}
	return err
}
